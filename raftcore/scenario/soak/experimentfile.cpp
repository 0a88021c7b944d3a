// SPDX-License-Identifier: MIT
#include "raftcore/scenario/soak/experimentfile.h"

#include "raftcore/files/csv.h"
#include "raftcore/files/input.h"
#include "raftcore/text/utf8.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

namespace raft::soak {

namespace {

struct FileText {
    Q_DECLARE_TR_FUNCTIONS(soak::experiments)
};

Error error(const QString& text) { return Error{text.toStdString()}; }

QString shown(std::string_view text) // of a stranger's file: not all of it
{
    constexpr std::size_t most = 60;
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(std::min(text.size(), most)));
}

std::string titleOf(const Experiment& experiment)
{
    return std::string(experiment.group) + ",trial," + std::string(experiment.value);
}

struct Layout {
    const Experiment* experiment = nullptr;
    char separator = ',';
    std::size_t group = 0, trial = 0, value = 0; // columns
    std::size_t width = 0;
};

// People add and move columns.
std::optional<Layout> layoutOf(std::vector<std::string> names, char separator = ',')
{
    for (std::string& name : names)
        name = QString::fromStdString(name).toLower().toStdString();
    const auto column = [&names](std::string_view name) {
        return static_cast<std::size_t>(std::find(names.begin(), names.end(), name) - names.begin());
    };
    for (const Experiment& each : experiments()) {
        const Layout layout{&each, separator, column(each.group), column("trial"), column(each.value), names.size()};
        if (std::max({layout.group, layout.trial, layout.value}) < layout.width)
            return layout;
    }
    return std::nullopt;
}

bool isAll(std::string_view text, std::uint64_t& number)
{
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    return read.ec == std::errc() && read.ptr == text.data() + text.size();
}

class TableReader {
public:
    explicit TableReader(const Layout& layout) : m_layout(layout)
    {
        for (const std::string& name : layout.experiment->groups())
            m_groups.push_back({name, {}});
        m_seen.assign(m_groups.size(), std::vector<bool>(files::limit::experimentTrials + 1));
    }

    // Returns what is wrong with the row, or nothing.
    QString take(files::CsvRow& row)
    {
        std::vector<std::string>& cells = row.cells;
        // A tab before an empty last cell is gone with the trailing blanks.
        const bool mayLackValue = m_layout.separator == '\t' || row.separators >= m_layout.value;
        if (cells.size() > m_layout.width || (cells.size() <= m_layout.value && !mayLackValue))
            return FileText::tr("expected a group, a trial and a number");
        cells.resize(m_layout.width);
        const std::string &name = cells[m_layout.group], &trial = cells[m_layout.trial], &value = cells[m_layout.value];
        const auto group = std::find_if(m_groups.begin(), m_groups.end(), [&name](const Group& each) { return each.name == name; });
        if (group == m_groups.end())
            return FileText::tr("“%1” is not a group of this experiment").arg(shown(name));
        Sample sample;
        if (!isAll(trial, sample.trial) || sample.trial == 0 || sample.trial > files::limit::experimentTrials)
            return FileText::tr("“%2” is not a trial number from 1 to %L1").arg(files::limit::experimentTrials).arg(shown(trial));
        if (QString wrong = value.empty() ? QString() : readValue(value, sample.value.emplace()); !wrong.isEmpty())
            return wrong;
        auto seen = m_seen[static_cast<std::size_t>(group - m_groups.begin())][sample.trial];
        if (seen)
            return FileText::tr("trial %1 appears twice").arg(sample.trial);
        seen = true;
        group->samples.push_back(sample);
        return {};
    }

    std::vector<Group> finish()
    {
        std::erase_if(m_groups, [](const Group& group) { return group.samples.empty(); });
        for (Group& group : m_groups)
            std::sort(group.samples.begin(), group.samples.end(), [](const Sample& a, const Sample& b) { return a.trial < b.trial; });
        return std::move(m_groups);
    }

private:
    // The last point or comma is the decimal mark. All rows must agree on it, or 1.234 could mean two things.
    QString readValue(const std::string& value, double& number)
    {
        std::string digits = value;
        const std::size_t last = value.find_last_of(".,");
        const char mark = last == std::string::npos ? m_decimalMark : value[last];
        std::erase(digits, mark == ',' ? '.' : ',');
        std::replace(digits.begin(), digits.end(), ',', '.');
        bool isNumber = false;
        number = QByteArray::fromStdString(digits).toDouble(&isNumber); // Apple has no std::from_chars for a double.
        if (!isNumber || !std::isfinite(number) || number < 0)
            return FileText::tr("expected a number of 0 or more, but found “%1”").arg(shown(value));
        if (m_decimalMark != 0 && mark != m_decimalMark)
            return FileText::tr("“%1” is ambiguous: use one decimal mark in all rows, and no thousands separators").arg(shown(value));
        m_decimalMark = mark;
        return {};
    }

    Layout m_layout;
    std::vector<Group> m_groups;
    std::vector<std::vector<bool>> m_seen; // by group and trial
    char m_decimalMark = 0;
};

} // namespace

std::string toCsv(const Experiment& experiment, const std::vector<Group>& groups)
{
    std::string out = titleOf(experiment) + '\n';
    for (const Group& group : groups) {
        for (const Sample& sample : group.samples) {
            out += group.name + ',' + std::to_string(sample.trial) + ',';
            if (sample.value) {
                constexpr int decimals = 3;
                std::array<char, 400> digits{}; // of any double
                const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), *sample.value, std::chars_format::fixed, decimals);
                out.append(digits.data(), end.ptr);
            }
            out += '\n';
        }
    }
    return out;
}

Result<Measured> fromCsv(std::string_view text)
{
    const std::string clean = files::cleanText(text);
    auto table = files::CsvReader::afterHeader(clean, [](const files::CsvRow& row) { return layoutOf(row.cells) ? 1U : 0U; });
    if (!table && !isUtf8(clean))
        return error(FileText::tr("the table is not in UTF-8; save it as “CSV UTF-8”"));
    if (!table)
        return error(FileText::tr("line 1: expected the column names of an experiment, such as “%1”").arg(shown(titleOf(experiments().front()))));
    const Layout layout = *layoutOf(table->header().cells, table->separator());
    TableReader reader(layout);
    for (files::CsvRow row;;) {
        const Result<bool> isRow = table->read(row);
        if (!isRow)
            return isRow.error();
        if (!*isRow)
            break;
        if (const QString wrong = reader.take(row); !wrong.isEmpty())
            return error(FileText::tr("line %1: %2", "a number, what is wrong").arg(row.line).arg(wrong));
    }
    Measured measured{layout.experiment, reader.finish()};
    if (measured.groups.empty())
        return error(FileText::tr("the table has no numbers"));
    return measured;
}

} // namespace raft::soak
