// SPDX-License-Identifier: MIT
// Decides whose file each one is. The platform's sender counts. The ID that a student typed counts only where the
// sender is unknown, or does not single out a student of the roster.
#include "app/addons/gradebook/gradebook.h"
#include "app/addons/gradebook/names.h"
#include "app/addons/gradebook/typedids.h"

#include <QRegularExpression>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

using Students = std::set<std::size_t>;

QString adviceToTellApart(const Sender& sender)
{
    return sender.platform == Platform::Moodle
        ? GradeTr::tr("Add the assignment's grading worksheet with --roster, or enter the grade by hand.")
        : GradeTr::tr("Use the platform's export as the roster, or enter the grade by hand.");
}

// Finds students by their IDs and names.
class Directory {
public:
    void add(const Student& student, std::size_t place)
    {
        const auto insert = [&](Key kind, const QString& text) {
            if (!text.isEmpty())
                m_places[{kind, text}].insert(place);
        };
        insert(Key::Id, idKey(student.id));
        for (const QString& alias : student.aliases) {
            insert(Key::Alias, idKey(alias));
            insert(Key::WithoutZeros, withoutZeros(idKey(alias)));
        }
        insert(Key::CanvasId, student.cell(Column::CanvasId));
        for (const QString& number : student.participants)
            insert(Key::Participant, number);
        for (const QString& group : student.cell(Column::Groups).split(u','))
            insert(Key::Group, nameKey(group));
        const QString first = student.cell(Column::FirstName);
        const QString last = student.cell(Column::LastName);
        const bool isSorted = student.name.contains(u','); // "Lovelace, Ada"
        insert(Key::FirstLast,
               nameKey(isSorted ? student.name.section(u',', 1) + student.name.section(u',', 0, 0)
                                : student.name));
        insert(Key::LastFirst, nameKey(isSorted ? student.name : last + first));
        for (const QString& key : nameKeys(student.name, Spelling::Exact))
            insert(Key::AnyOrder, key);
        for (const QString& key : nameKeys(student.name, Spelling::Loose))
            insert(Key::LooseName, key);
    }

    // One student's ID wins over another's alias. Spreadsheets and students drop leading zeros.
    Students withId(const QString& id, bool mayLackZeros) const
    {
        const QString key = idKey(id);
        Students found = find(Key::Id, {key});
        found = found.empty() ? find(Key::Alias, {key}) : found;
        return found.empty() && mayLackZeros ? find(Key::WithoutZeros, {withoutZeros(key)}) : found;
    }

    Students withIdOf(const Sender& sender) const
    {
        if (sender.platform != Platform::Gradescope)
            return find(sender.platform == Platform::Canvas ? Key::CanvasId : Key::Participant,
                        {sender.number});
        for (const QString& id : sender.ids) {
            if (Students found = withId(id, false); !found.empty())
                return found;
        }
        return {};
    }

    // Since version 4.1, Moodle makes one folder for a group.
    Students inGroup(const Sender& sender) const
    {
        return sender.platform == Platform::Moodle ? find(Key::Group, {nameKey(sender.name)}) : Students();
    }

    // Canvas puts the family name first. The others put it last, unless a site has chosen otherwise.
    Students inUsualOrder(const Sender& sender) const
    {
        return find(sender.platform == Platform::Canvas ? Key::LastFirst : Key::FirstLast,
                    {nameKey(sender.name)});
    }

    Students inAnyOrder(const Sender& sender, Spelling spelling) const
    {
        return find(spelling == Spelling::Exact ? Key::AnyOrder : Key::LooseName,
                    nameKeys(sender.name, spelling));
    }

private:
    enum class Key : std::uint8_t {
        Id,
        Alias,
        WithoutZeros,
        CanvasId,
        Participant,
        Group,
        FirstLast,
        LastFirst,
        AnyOrder,
        LooseName
    };

    static QString withoutZeros(QString id)
    {
        static const QRegularExpression zeros(uR"(\A0+)"_s);
        return id.remove(zeros);
    }

    Students find(Key kind, const QStringList& texts) const
    {
        Students all;
        for (const QString& text : texts) {
            if (const auto found = m_places.find({kind, text}); found != m_places.end())
                all.insert_range(found->second);
        }
        return all;
    }

    std::map<std::pair<Key, QString>, Students> m_places;
};

class OwnerFinder {
public:
    explicit OwnerFinder(Gradebook& book) : m_book(book)
    {
        for (std::size_t i = 0; i < book.students.size(); ++i)
            m_directory.add(book.students[i], i);
        dropFalseCanvasSenders();
        if (!book.hasRoster)
            listSenders();
        splitOffGroups();
        lookUpSenders();
        m_idsOf = idsOfSenders(book.files, [this](const QString& id) {
            return m_book.hasRoster && !m_directory.withId(id, true).empty();
        });
    }

    void findAll()
    {
        for (GradedFile& file : m_book.files) {
            if (file.senders.empty())
                giveByTypedId(file, nullptr);
            for (const Sender& sender : file.senders)
                giveToSender(file, sender);
        }
        settleSharedIds();
        reportBorrowedIds();
    }

private:
    struct Match {
        Students students;
        bool isById = false;
    };
    struct Claim { // of a sender to a student, by the typed ID
        GradedFile* file;
        const Sender* sender;
    };

    using Slot = std::tuple<std::size_t, std::size_t, QString>; // a student, an exercise and a download

    // A student is one sender in a download. But a folder may hold the unpacked downloads of several weeks.
    static Slot slotOf(std::size_t student, const GradedFile& file, const Sender& sender)
    {
        return {student, sender.download.endsWith(u".zip", Qt::CaseInsensitive) ? 0 : file.exercise,
                sender.download};
    }

    template <class Visit>
    void forEachSender(Visit visit)
    {
        for (GradedFile& file : m_book.files) {
            for (Sender& sender : file.senders)
                visit(file, sender);
        }
    }

    // Names that only look like Canvas's have no sender on the roster, and no long number for each upload.
    void dropFalseCanvasSenders()
    {
        bool isOnRoster = false;
        bool hasOwnNumbers = true;
        std::map<QString, QString> uploads;
        forEachSender([&](const GradedFile& file, const Sender& sender) {
            if (sender.platform != Platform::Canvas)
                return;
            isOnRoster = isOnRoster || !m_directory.withIdOf(sender).empty()
                || !m_directory.inAnyOrder(sender, Spelling::Loose).empty();
            const QString path = QString::fromStdString(file.path);
            const QString name = path.mid(path.indexOf(u'_' + sender.upload + u'_')).section(u'/', 0, 0);
            const QString upload = sender.label() + sender.number + name;
            hasOwnNumbers = hasOwnNumbers
                && (sender.upload.isEmpty()
                    || (sender.isCertain()
                        && uploads.try_emplace(sender.upload, upload).first->second == upload));
        });
        for (GradedFile& file : m_book.files) {
            if (!isOnRoster && !hasOwnNumbers)
                std::erase_if(file.senders,
                              [](const Sender& each) { return each.platform == Platform::Canvas; });
        }
    }

    std::size_t add(Student student)
    {
        if (student.isListed)
            m_directory.add(student, m_book.students.size());
        m_book.students.push_back(std::move(student));
        return m_book.students.size() - 1;
    }

    // Without a roster, Canvas and Gradescope still say enough about a sender for an upload.
    void listSenders()
    {
        forEachSender([this](const GradedFile& file, const Sender& sender) {
            if (sender.platform == Platform::Moodle || !file.isSubmission
                || !m_directory.withIdOf(sender).empty())
                return;
            Student student{{}, sender.name, {}, {}, true};
            for (const QString& id : sender.ids.isEmpty() ? QStringList{typedIn(file)} : sender.ids)
                student.addBareId(id);
            student.id = student.aliases.first().isEmpty() ? sender.number : student.aliases.first();
            if (sender.platform == Platform::Canvas) {
                student.set(Column::CanvasId, sender.number);
                student.aliases.clear(); // What the sender typed may be another student's ID.
            }
            add(std::move(student));
        });
    }

    // Before 4.1, it made one for each member: "Team 1-Ada Lovelace". Names have hyphens too, but not all of a class.
    void splitOffGroups()
    {
        std::set<QString> withoutGroups;
        forEachSender([&](const GradedFile&, const Sender& sender) {
            if (sender.platform != Platform::Moodle || (!sender.name.isEmpty() && !sender.name.contains(u'-'))
                || !m_directory.inAnyOrder(sender, Spelling::Loose).empty())
                withoutGroups.insert(sender.download);
        });
        forEachSender([&](const GradedFile&, Sender& sender) {
            Sender member = sender;
            for (int parts = 0; !withoutGroups.contains(sender.download) && member.label().contains(u'-');
                 ++parts) {
                member.group = sender.label().section(u'-', 0, parts);
                member.name = member.name.section(u'-', 1);
                if (!m_directory.inAnyOrder(member, Spelling::Loose).empty()) {
                    sender = member;
                    return;
                }
            }
        });
    }

    void lookUpSenders()
    {
        // "Li Yang" and "Yang Li" are two students only if the class shows which name comes first.
        bool isOrderUsual = true;
        forEachSender([&](const GradedFile&, const Sender& sender) {
            isOrderUsual = isOrderUsual
                && (!m_directory.inUsualOrder(sender).empty()
                    || m_directory.inAnyOrder(sender, Spelling::Exact).empty());
        });
        forEachSender([&](const GradedFile& file, const Sender& sender) {
            const auto [place, isNew] = m_matches.try_emplace(sender.key());
            if (isNew)
                place->second = lookUp(sender, isOrderUsual);
            const Match& match = place->second;
            m_areSendersListed = m_areSendersListed || !match.students.empty();
            if (match.students.size() == 1)
                m_sendersOf[slotOf(*match.students.begin(), file, sender)].insert(sender.number);
        });
    }

    Match lookUp(const Sender& sender, bool isOrderUsual) const
    {
        Students found = m_directory.withIdOf(sender);
        if (!found.empty() || !m_book.hasRoster)
            return {found, true};
        found = isOrderUsual ? m_directory.inUsualOrder(sender) : Students();
        for (const Spelling spelling : {Spelling::Exact, Spelling::Loose})
            found = found.empty() ? m_directory.inAnyOrder(sender, spelling) : found;
        std::erase_if(found, [&](std::size_t each) { return hasOtherCanvasId(each, sender); });
        return {found};
    }

    bool hasOtherCanvasId(std::size_t student, const Sender& sender) const
    {
        return sender.platform == Platform::Canvas
            && !m_book.students[student].cell(Column::CanvasId).isEmpty();
    }

    std::size_t sendersOf(std::size_t student, const GradedFile& file, const Sender& sender) const
    {
        const auto found = m_sendersOf.find(slotOf(student, file, sender));
        return found != m_sendersOf.end() ? found->second.size() : 0;
    }

    // All files of a sender go by the same IDs, so that they count for one student.
    QStringList idsOf(const GradedFile& file, const Sender* sender) const
    {
        if (sender != nullptr)
            return m_idsOf.at(sender->key());
        return idKey(typedIn(file)).isEmpty() ? QStringList() : QStringList{typedIn(file)};
    }

    // Of the first of these IDs that anybody has.
    Students holdersOf(const QStringList& ids) const
    {
        for (const QString& id : ids) {
            if (Students found = m_directory.withId(id, m_book.hasRoster); !found.empty())
                return found;
        }
        return {};
    }

    void giveToSender(GradedFile& file, const Sender& sender)
    {
        if (const Students members = m_directory.inGroup(sender); !members.empty())
            return file.owners.assign(members.begin(), members.end());
        const Match& match = m_matches.at(sender.key());
        if (match.students.empty() && sender.hasUnreadableName && file.isSubmission && m_book.hasRoster)
            file.warnings << GradeTr::tr(
                "The sender's name is not in UTF-8, so only the ID in the file says whose it is. "
                "Grade the platform's download as it came, without unpacking it.");
        if (match.students.empty())
            return giveByTypedId(file, &sender);
        if (match.students.size() == 1
            && (match.isById || sendersOf(*match.students.begin(), file, sender) <= 1))
            return file.owners.push_back(*match.students.begin());
        if (!file.isSubmission)
            return;
        Students typed;
        for (const QString& id : idsOf(file, &sender))
            std::ranges::set_intersection(holdersOf({id}), match.students, std::inserter(typed, typed.end()));
        if (typed.size() == 1) {
            file.warnings << GradeTr::tr(
                                 "Several students are named %1. By the ID in the file, it counts for %2.")
                                 .arg(sender.label(), m_book.students[*typed.begin()].label());
            return claim(file, sender, *typed.begin());
        }
        file.warnings << GradeTr::tr(
                             "Several students are named %1, and the ID “%2” does not say which one sent it.")
                             .arg(sender.label(), typedIn(file))
                      << adviceToTellApart(sender);
        giveToStranger(file, &sender);
    }

    void giveByTypedId(GradedFile& file, const Sender* sender)
    {
        if (!file.isSubmission)
            return;
        const QStringList ids = idsOf(file, sender);
        Students typed = holdersOf(ids);
        if (typed.empty() && !m_book.hasRoster && !ids.isEmpty()) {
            Student student{ids.first(), sender != nullptr ? sender->name : QString(), {}, {}, true};
            student.addBareId(student.id.simplified());
            if (const QString email = ids.filter(u"@"_s).value(0, student.id); email != student.id)
                student.addBareId(email.simplified());
            typed = {add(std::move(student))};
        }
        if (typed.size() == 1 && sender == nullptr)
            return file.owners.push_back(*typed.begin());
        if (typed.size() == 1 && sender != nullptr && mayBe(*sender, *typed.begin(), file)) {
            const Student& student = m_book.students[*typed.begin()];
            if (m_book.hasRoster && !student.name.isEmpty() && !sender->name.isEmpty())
                file.warnings << GradeTr::tr(
                                     "The roster has no %1. By the ID in the file, it counts for %2; check "
                                     "that this is the sender.")
                                     .arg(sender->label(), student.label());
            if (!m_book.hasRoster && holdersOf({typedIn(file)}) != typed)
                file.warnings << GradeTr::tr("It has the ID “%1”, but counts for %2, like the sender's other "
                                             "files. To check the IDs, add --roster.")
                                     .arg(typedIn(file), student.label());
            return claim(file, *sender, *typed.begin());
        }
        if (sender != nullptr && m_book.hasRoster)
            file.warnings << GradeTr::tr(
                                 "Its sender, %1, is not on the roster. Add the sender's section with "
                                 "--roster, or enter the grade by hand.")
                                 .arg(sender->label());
        else if (ids.isEmpty())
            file.warnings << GradeTr::tr(
                "It has no student ID. Grade the platform's download with --roster, or enter "
                "the grade by hand.");
        else
            file.warnings << (typed.empty()
                                  ? GradeTr::tr(
                                        "The ID “%1” is not on the roster. Add it there, or enter the "
                                        "grade by hand.")
                                  : GradeTr::tr("Several students have the ID “%1”. Correct the roster."))
                                 .arg(typedIn(file));
        giveToStranger(file, sender);
    }

    // For a sender whom the roster does not have under that name.
    bool mayBe(const Sender& sender, std::size_t place, const GradedFile& file) const
    {
        const Student& student = m_book.students[place];
        if (hasOtherCanvasId(place, sender) || sendersOf(place, file, sender) > 0)
            return false;
        // If no sender is found, the platform and the roster may use different scripts.
        return !m_areSendersListed || student.name.isEmpty() || sender.name.isEmpty()
            || containsPartOf(sender.name, student.name);
    }

    void claim(GradedFile& file, const Sender& sender, std::size_t student)
    {
        file.owners.push_back(student);
        m_claims[{student, file.exercise, sender.download}].push_back({&file, &sender});
    }

    void giveToStranger(GradedFile& file, const Sender* sender)
    {
        const QString name = sender != nullptr ? sender->label() : QString();
        const QString id = idsOf(file, sender).value(0, name);
        if (id.isEmpty())
            return;
        const auto [place, isNew] = m_strangers.try_emplace({idKey(id), name}, m_book.students.size());
        if (isNew)
            add({id, name});
        file.owners.push_back(place->second);
    }

    // Several senders typed one student's ID. Nothing tells which of them is that student, so none counts.
    void settleSharedIds()
    {
        for (const auto& [key, claims] : m_claims) {
            const auto isOfFirst = [first = claims.front().sender->number](const Claim& each) {
                return each.sender->number == first;
            };
            if (std::ranges::all_of(claims, isOfFirst))
                continue;
            for (const Claim& each : claims) {
                each.file->warnings = {
                    GradeTr::tr("Several senders typed the ID “%1”, so none of their files counts for %2.")
                        .arg(typedIn(*each.file), m_book.students[std::get<0>(key)].label()),
                    adviceToTellApart(*each.sender)};
                std::erase(each.file->owners, std::get<0>(key));
                giveToStranger(*each.file, each.sender);
                m_reported.insert(each.file);
            }
        }
    }

    // A file with another student's ID may be a copy of that student's work. A group shares its work.
    void reportBorrowedIds()
    {
        std::map<QString, Students> typists;
        std::map<QString, Students> groups;
        const auto groupOf = [](const GradedFile& file) {
            return file.senders.empty() || file.senders.front().group.isEmpty()
                ? QString::fromStdString(file.path)
                : QString(file.senders.front().download + u'/' + file.senders.front().group);
        };
        for (const GradedFile& file : m_book.files) {
            typists[idKey(typedIn(file))].insert_range(file.owners);
            groups[groupOf(file)].insert_range(file.owners);
        }
        for (GradedFile& file : m_book.files) {
            const QString typed = idKey(typedIn(file));
            if (!typed.isEmpty() && !file.senders.empty() && !m_reported.contains(&file))
                checkTypedId(file, groups[groupOf(file)], typists[typed]);
        }
        if (m_unchecked > 0)
            m_book.warnings << GradeTr::tr("Files whose typed IDs could not be checked, because the roster "
                                           "has no ID numbers for their senders: %1.")
                                   .arg(m_unchecked);
    }

    void checkTypedId(GradedFile& file, const Students& authors, Students others)
    {
        const auto isAuthor = [&authors](std::size_t each) { return authors.contains(each); };
        const bool isGradescope = file.senders.front().platform == Platform::Gradescope;
        const Students holders = m_book.hasRoster || isGradescope ? holdersOf({typedIn(file)}) : Students();
        if (std::ranges::any_of(holders, isAuthor))
            return;
        std::erase_if(others, isAuthor);
        const Student* owner =
            m_book.hasRoster && !file.owners.empty() ? &m_book.students[file.owners.front()] : nullptr;
        const bool isListed = owner != nullptr && owner->isListed;
        const QString sender = isListed && file.owners.size() == 1 ? owner->label() : file.senderLabel();
        if (!holders.empty())
            file.warnings << GradeTr::tr("%1 sent it, but it has the ID of %2. Check whose work it is.")
                                 .arg(sender, m_book.students[*holders.begin()].label());
        else if (!others.empty())
            file.warnings
                << GradeTr::tr("%1 sent it, and a file of %2 has the same ID, “%3”. Check whose work it is.")
                       .arg(sender, m_book.students[*others.begin()].label(), typedIn(file));
        else if (isGradescope && !m_book.hasRoster)
            file.warnings << GradeTr::tr("%1 sent it, but Gradescope does not know the ID “%2” as theirs.")
                                 .arg(sender, typedIn(file));
        else if (isListed && owner->cell(Column::Number).isEmpty() && !typedIn(file).contains(u'@'))
            ++m_unchecked;
        else if (isListed)
            file.warnings << GradeTr::tr("It counts for %1, but nobody on the roster has its ID, “%2”. Check "
                                         "that the sender is not a namesake from another section.")
                                 .arg(sender, typedIn(file));
    }

    Gradebook& m_book;
    Directory m_directory;
    std::map<QString, Match> m_matches;     // by Sender::key()
    std::map<QString, QStringList> m_idsOf; // likewise
    bool m_areSendersListed = false;
    std::map<Slot, std::set<QString>> m_sendersOf; // the numbers of the senders who match only this student
    std::map<Slot, std::vector<Claim>> m_claims;
    std::map<std::pair<QString, QString>, std::size_t> m_strangers; // by typed ID and name
    std::set<const GradedFile*> m_reported;
    int m_unchecked = 0;
};

void chooseBestFiles(Gradebook& book)
{
    for (Student& student : book.students)
        student.best.resize(book.exercises.size());
    for (const GradedFile& file : book.files) {
        for (const std::size_t owner : file.owners) {
            const GradedFile*& best = book.students[owner].best[file.exercise];
            if (file.isGraded() && (best == nullptr || file.total() > best->total()))
                best = &file;
        }
    }
}

void compareFiles(Gradebook& book)
{
    std::map<std::pair<std::size_t, std::size_t>, int> byOwner;
    std::map<std::pair<std::size_t, QString>, int> byId;
    std::map<std::pair<std::size_t, std::string>, std::map<std::size_t, const GradedFile*>> byMoves;
    const auto isCompared = [](const GradedFile& file) { return file.isSubmission && !file.owners.empty(); };
    for (const GradedFile& file : book.files) {
        if (!isCompared(file))
            continue;
        ++byOwner[{file.exercise, file.owners.front()}];
        byId[{file.exercise, idKey(typedIn(file))}] += file.grade.student.empty() ? 0 : 1;
        if (!file.grade.fingerprint.empty())
            byMoves[{file.exercise, file.grade.fingerprint}].emplace(file.owners.front(), &file);
    }
    for (GradedFile& file : book.files) {
        if (!isCompared(file))
            continue;
        file.isDuplicate = byOwner[{file.exercise, file.owners.front()}] > 1
            || byId[{file.exercise, idKey(typedIn(file))}] > 1;
        const auto& alike = byMoves[{file.exercise, file.grade.fingerprint}];
        const auto other = std::ranges::find_if(
            alike, [&file](const auto& each) { return each.first != file.owners.front(); });
        file.sameMovesAs = other != alike.end() ? other->second->path : std::string();
    }
}

} // namespace

void findOwners(Gradebook& book)
{
    OwnerFinder(book).findAll();
    chooseBestFiles(book);
    compareFiles(book);
}

} // namespace raft::gradebook
