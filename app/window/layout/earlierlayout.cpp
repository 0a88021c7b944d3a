// SPDX-License-Identifier: MIT
#include "app/window/layout/earlierlayout.h"

#include <QDataStream>

#include <algorithm>
#include <array>

namespace app {

namespace {

// The open panels of one tab bar, or one panel without tabs.
struct TabGroup {
    QStringList panels;
    int length = 0; // along its area
};

struct SavedArea {
    QSize size;
    QList<TabGroup> groups;
};

// Reads what QMainWindow::saveState() wrote. Restoring it instead would change the sizes, because the panels'
// minimum sizes are no longer the same. Qt keeps this format, so that its own later versions can read it.
class SavedLayout {
public:
    explicit SavedLayout(const QByteArray& state) : m_stream(state)
    {
        m_stream.setVersion(QDataStream::Qt_5_0);
        constexpr qint32 versionMarker = 0xff;
        constexpr quint8 docksMarker = 0xfd;
        m_isPlain = read<qint32>() == versionMarker && read<qint32>() == Panels::layoutVersion
            && read<quint8>() == docksMarker;
        for (auto count = read<qint32>(); isPlain() && count > 0; --count) {
            SavedArea& area = m_areas[read<quint32>() % m_areas.size()];
            area.size = read<QSize>();
            readItems(area, 0, 0);
            area.groups.removeIf([](const TabGroup& group) { return group.panels.isEmpty(); });
        }
    }

    [[nodiscard]] bool isPlain() const
    {
        return m_isPlain && m_stream.status() == QDataStream::Ok;
    } // readable, and all is docked
    [[nodiscard]] const SavedArea& left() const { return m_areas[0]; }
    [[nodiscard]] const SavedArea& right() const { return m_areas[1]; }
    [[nodiscard]] const SavedArea& top() const { return m_areas[2]; }
    [[nodiscard]] const SavedArea& bottom() const { return m_areas[3]; }

private:
    template <class T>
    T read()
    {
        T value{};
        m_stream >> value;
        return value;
    }

    int readLength()
    {
        const std::array numbers{read<qint32>(), read<qint32>(), read<qint32>(),
                                 read<qint32>()}; // position, length, minimum, maximum
        return numbers[1];
    }

    void readItems(SavedArea& area, int length, int depth)
    {
        constexpr quint8 tabsMarker = 0xfa, panelMarker = 0xfb, openFlag = 1, detachedFlag = 2;
        constexpr int maxDepth = 4; // The defaults had three levels.
        const bool isTabs = read<quint8>() == tabsMarker;
        if (isTabs) {
            read<qint32>(); // the tab in front
            area.groups.append({{}, length});
        }
        read<quint8>(); // the orientation
        m_isPlain = m_isPlain && depth < maxDepth;
        for (auto count = read<qint32>(); isPlain() && count > 0; --count) {
            if (read<quint8>() != panelMarker) {
                readItems(area, readLength(), depth + 1);
                continue;
            }
            const auto name = read<QString>();
            const auto flags = read<quint8>();
            const int own = readLength();
            m_isPlain = m_isPlain && (flags & detachedFlag) == 0;
            if (!isTabs)
                area.groups.append({{}, own});
            if ((flags & openFlag) != 0)
                area.groups.last().panels << name;
        }
    }

    QDataStream m_stream;
    std::array<SavedArea, 4> m_areas;
    bool m_isPlain = false;
};

QStringList names(const char* words)
{
    return QString::fromLatin1(words).split(u' ');
}

QStringList panelsIn(const SavedArea& area)
{
    QStringList panels;
    for (const TabGroup& group : area.groups)
        panels << group.panels;
    return panels;
}

bool isSubset(const QStringList& some, const QStringList& all)
{
    return std::ranges::all_of(some, [&all](const QString& each) { return all.contains(each); });
}

// The right column as those releases sized it for a window of this size. Later changes of the window left it as it was.
bool hasDefaultRight(const SavedArea& right, Workspace workspace, QSize window, double scale)
{
    constexpr int slack = 12; // docks round their sizes
    constexpr int widestMinimum =
        350; // A panel could not be narrower than its contents, which depend on the language.
    constexpr double shareSlack = 0.07; // The column grew and shrank with the timeline and the tour.
    const bool isLearn = workspace == Workspace::Learn;
    const bool isAnalyze = workspace == Workspace::Analyze;
    const int width = isAnalyze ? window.width() * (window.width() < 1200 ? 45 : 52) / 100
                                : std::max(isLearn ? 330 : 300, window.width() * 28 / 100);
    if (right.size.width() < width - slack
        || right.size.width() > std::max<double>(width + slack, widestMinimum * scale))
        return false;
    if (right.groups.size() == 1) // Low windows had only tabs, and Learn made the legend a tab after a while.
        return isLearn || window.height() < 760 * scale;
    const double column = std::max(400, window.height() - (isLearn ? 210 : 310));
    const double upper = isAnalyze ? column / 2
        : isLearn                  ? std::clamp(column - 300 * scale, column * 0.4, column / 2)
                                   : std::min(column * 0.46, 275 * scale);
    const double share = right.groups.first().length
        / std::max(1.0, 1.0 * right.groups.first().length + right.groups.last().length);
    return std::abs(share - upper / column) <= shareSlack;
}

} // namespace

std::optional<QStringList> extrasOfEarlierDefault(const QByteArray& state, Workspace workspace, QSize window,
                                                  double scale)
{
    const SavedLayout saved(state);
    const SavedArea& right = saved.right();
    const QStringList left = panelsIn(saved.left()), bottom = panelsIn(saved.bottom());
    const QStringList leftByDefault = names("faults members tuning");
    const QStringList byDefault = workspace == Workspace::Learn ? names("logs legend time")
        : workspace == Workspace::Faults
        ? leftByDefault + names("logs events why clients rules time")
        : names("logs events inspector why charts clients state time spacetime");
    QStringList open = left + panelsIn(right) + bottom;
    if (!saved.isPlain() || !saved.top().groups.isEmpty() || !isSubset(byDefault, open))
        return std::nullopt;

    constexpr int narrowestLeft = 200, widestLeft = 270,
                  highestTimeline = 290; // with lanes for faults and branches
    const int leftWidth = saved.left().size.width();
    const bool hasDefaultLeft = left.isEmpty()
        || (saved.left().groups.size() == 1 && isSubset(left, leftByDefault) && leftWidth >= narrowestLeft
            && leftWidth <= widestLeft * scale);
    const bool hasDefaultBottom = bottom == names("spacetime time")
        ? workspace != Workspace::Analyze
        : bottom == names("time") && saved.bottom().size.height() <= highestTimeline * scale;
    const bool hasDefaultTabs =
        std::ranges::none_of(
            leftByDefault,
            [&](const QString& id) { return panelsIn(right).contains(id) && window.width() >= 900 * scale; })
        && (right.groups.size() == 1
            || (right.groups.size() == 2 && right.groups.first().panels.contains(u"logs")
                && isSubset(right.groups.first().panels, names("logs legend spacetime"))));
    // The window may have been enlarged after its first start, which was at 1440×900 or as large as a smaller screen allowed.
    const std::array sizes{window, QSize(1440, 900), QSize(1440, 900).boundedTo(window)};
    if (!hasDefaultLeft || !hasDefaultBottom || !hasDefaultTabs
        || std::ranges::none_of(sizes,
                                [&](QSize size) { return hasDefaultRight(right, workspace, size, scale); }))
        return std::nullopt;
    open.removeIf([&byDefault](const QString& id) { return byDefault.contains(id); });
    return open;
}

} // namespace app
