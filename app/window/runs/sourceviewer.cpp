// SPDX-License-Identifier: MIT
#include "app/window/runs/sourceviewer.h"

#include "raftcore/files/input.h"
#include "raftcore/files/terminaltext.h"
#include "raftcore/jobs/job.h"
#include "raftcore/trace/event.h"
#include "raftcore/trace/header.h"
#include "ui/theme/plaintext.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QFontDatabase>
#include <QPlainTextEdit>
#include <QTextBlock>

namespace app {

namespace {

class SourceViewer : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(app::SourceViewer)

public:
    explicit SourceViewer(QWidget* parent) : QDialog(parent), m_text(new QPlainTextEdit)
    {
        setObjectName(QStringLiteral("sourceViewer"));
        m_text->setAccessibleName(tr("Source lines"));
        m_text->setReadOnly(true);
        m_text->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
        m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
        auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        auto* layout = new QVBoxLayout(this);
        layout->addWidget(m_text);
        layout->addWidget(buttons);
        resize(900, 420);
    }

    void load(const QString& path, std::uint32_t line)
    {
        m_text->setExtraSelections({});
        m_text->setPlainText(tr("Reading…"));
        m_reader.start([this, path, line](const raft::Job::Context& job) {
            return [this, path, line, lines = linesAround(path, line, job)] { display(path, line, lines); };
        });
    }

private:
    static constexpr std::uint32_t neighbors = 500; // on each side

    // Empty if the file has no such line.
    static QStringList linesAround(const QString& path, std::uint64_t wanted, const raft::Job::Context& job)
    {
        namespace files = raft::files;
        QStringList lines;
        std::uint64_t number = 0;
        const auto take = [&](std::string_view line) -> raft::Result<raft::Ok> {
            if (++number > wanted + neighbors || job.isCanceled())
                return raft::Error{};
            if (number + neighbors >= wanted)
                lines << QStringLiteral("%1  %2").arg(number, 7).arg(
                    QString::fromStdString(files::printable(line.substr(0, 2000))));
            return raft::Ok{};
        };
        // A recording can name any path, and reading a pipe or a device might never end.
        if (const QFileInfo file(path); file.isAbsolute() && file.isFile() && file.size() > 0)
            std::ignore = files::readLines(path.toStdString(), files::limit::logBytes,
                                           files::limit::logLineBytes, take);
        return number >= wanted ? lines : QStringList();
    }

    void display(const QString& path, std::uint32_t line, const QStringList& lines)
    {
        if (lines.isEmpty()) {
            m_text->setPlainText(
                tr("Cannot read line %1 of %2.\nThe file may have been moved or changed since the import.")
                    .arg(line)
                    .arg(path));
            return;
        }
        m_text->setPlainText(lines.join(u'\n'));
        QTextEdit::ExtraSelection mark;
        mark.cursor = QTextCursor(
            m_text->document()->findBlockByNumber(static_cast<int>(std::min(line - 1, neighbors))));
        mark.format.setBackground(palette().highlight());
        mark.format.setForeground(palette().highlightedText());
        mark.format.setProperty(QTextFormat::FullWidthSelection, true);
        m_text->setExtraSelections({mark});
        m_text->setTextCursor(mark.cursor);
        m_text->centerCursor();
    }

    QPlainTextEdit* m_text;
    raft::Job m_reader;
};

} // namespace

QString sourceLine(const raft::trace::Header& header, const raft::trace::SourceLine& source)
{
    if (source.line == 0 || source.file >= header.sources.size())
        return {};
    return QFileInfo(QString::fromStdString(header.sources[source.file])).fileName() + u':'
        + QString::number(source.line);
}

void showSource(QWidget* parent, const raft::trace::Header& header, const raft::trace::SourceLine& source)
{
    const QString title = sourceLine(header, source);
    if (title.isEmpty())
        return;
    auto* viewer = dynamic_cast<SourceViewer*>(parent->findChild<QDialog*>(QStringLiteral("sourceViewer")));
    if (!viewer)
        viewer = new SourceViewer(parent);
    viewer->setWindowTitle(ui::plainWindowTitle(title));
    viewer->load(QString::fromStdString(header.sources[source.file]), source.line);
    viewer->show();
    viewer->raise();
}

} // namespace app
