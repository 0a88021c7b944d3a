// SPDX-License-Identifier: MIT
#include "ui/packets/packetspanel.h"

#include "raftcore/cluster/packets/packetorder.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/packets/anatomy.h"
#include "ui/packets/breakpointbook.h"
#include "ui/packets/breakpointeditor.h"
#include "ui/session/session.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/flowlayout.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QCheckBox>
#include <QEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QTabWidget>
#include <QTimer>
#include <QTreeView>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace ui {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;
using raft::trace::PacketState;
using What = command::HandlePacket::What;

bool isManual(const raft::trace::ClusterState& state)
{
    return std::any_of(state.faults.begin(), state.faults.end(), [](const raft::trace::ActiveFault& active) {
        const auto* hold = std::get_if<fault::Hold>(&active.fault);
        return hold && hold->from.empty() && hold->to.empty();
    });
}

raft::cluster::Command manualMode(bool on)
{
    if (on)
        return command::Inflict{fault::Hold{}};
    return command::HealSame{fault::Hold{}};
}

namespace {

// Lists take what height there is, and have a least one. Qt's own answer counts only what they ask for: nothing.
int leastHeight(const QWidget& rows, int width)
{
    return rows.layout()->totalMinimumHeightForWidth(width);
}

class Page : public QWidget {
public:
    using QWidget::QWidget;
    int heightForWidth(int width) const override { return leastHeight(*this, width); }
};

} // namespace

int PacketsPanel::heightForWidth(int width) const
{
    return leastHeight(*this, width);
}

PacketsPanel::PacketsPanel(Session& session, ThemeManager& themes, BreakpointBook& book, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_book(book)
    , m_model(themes.theme())
    , m_stopped(new QLabel(this))
    , m_manual(new QCheckBox(this))
    , m_manualHint(new QLabel(this))
    , m_sums(new QLabel(this))
    , m_list(new QTreeView(this))
    , m_deliver(new QPushButton(this))
    , m_drop(new QPushButton(this))
    , m_duplicate(new QPushButton(this))
    , m_hold(new QPushButton(this))
    , m_overtake(new QPushButton(this))
    , m_releaseAll(new QPushButton(this))
    , m_details(new QTabWidget(this))
    , m_fields(new QTreeWidget(this))
    , m_bytes(new QPlainTextEdit(this))
    , m_bytesNote(new QLabel(this))
    , m_breakpoints(new QListWidget(this))
    , m_noBreakpoints(new QLabel(this))
    , m_remove(new QPushButton(this))
    , m_editor(new BreakpointEditor(this))
{
    makeRows();
    makeDetails();
    makeBreakpoints();
    connect(m_manual, &QCheckBox::toggled, this, [this](bool on) {
        if (!m_settling)
            m_session.submit(manualMode(on));
    });
    connect(m_deliver, &QPushButton::clicked, this, [this] { give(What::DeliverNow); });
    connect(m_drop, &QPushButton::clicked, this, [this] { give(What::Drop); });
    connect(m_duplicate, &QPushButton::clicked, this, [this] { give(What::Duplicate); });
    connect(m_hold, &QPushButton::clicked, this, &PacketsPanel::holdOrRelease);
    connect(m_overtake, &QPushButton::clicked, this, [this] { give(What::Reorder); });
    connect(m_releaseAll, &QPushButton::clicked, this, &PacketsPanel::releaseAll);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& now) {
        if (const PacketState* packet = m_settling ? nullptr : m_model.packet(now))
            m_session.select(PacketRef{packet->id});
    });
    connect(&m_session, &Session::selectionChanged, this, &PacketsPanel::onSelection);
    connect(&m_session, &Session::refreshed, this, [this] {
        if (isVisible())
            refresh();
    });
    connect(&m_session, &Session::opened, this, [this] {
        m_settling = true;
        m_model.clear();
        m_settling = false;
        refresh();
    });
    connect(&m_book, &BreakpointBook::changed, this, &PacketsPanel::refreshBreakpoints);
    connect(m_editor, &BreakpointEditor::wanted, this, [this](const raft::cluster::Breakpoint& wanted) { m_book.add(wanted); });
    connect(&m_themes, &ThemeManager::changed, this, &PacketsPanel::dress);
    dress();
    retranslate();
}

void PacketsPanel::makeRows()
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 6, 0, 8);
    layout->setSpacing(6);
    const auto inset = [layout](QWidget* widget) {
        auto* line = new QHBoxLayout;
        line->setContentsMargins(12, 0, 12, 0);
        line->addWidget(widget);
        layout->addLayout(line);
    };
    setKind(m_stopped, "heading");
    m_stopped->setWordWrap(true);
    m_stopped->hide();
    setKind(m_sums, "caption");
    m_sums->setWordWrap(true);
    inset(m_stopped);
    setKind(m_manualHint, "caption");
    m_manualHint->setWordWrap(true);
    auto* manual = new QHBoxLayout;
    manual->setContentsMargins(12, 0, 12, 0);
    manual->addWidget(m_manual);
    manual->addWidget(m_manualHint, 1);
    layout->addLayout(manual);
    auto* hand = new QWidget(this);
    auto* buttons = new FlowLayout(hand, 6);
    buttons->setContentsMargins(0, 0, 0, 0);
    for (QPushButton* button : {m_deliver, m_drop, m_duplicate, m_hold, m_overtake, m_releaseAll})
        buttons->addWidget(button);
    setKind(m_drop, "danger");
    inset(hand);
    m_list->setModel(&m_model);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setFrameShape(QFrame::NoFrame);
    setKind(m_list, "bare");
    m_list->setStyleSheet(QStringLiteral("QTreeView::item, QHeaderView::section { padding-top: 2px; padding-bottom: 2px; }"));
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // takes what there is
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents); // a number that is cut says nothing …
    m_list->header()->setSectionResizeMode(PacketsModel::Type, QHeaderView::Stretch); // … and the name of a message gives way
    m_list->header()->setStretchLastSection(false);
    connect(m_list->header(), &QHeaderView::geometriesChanged, this, [this] {
        // Below this width, the other columns would leave the name of a message only a few letters.
        constexpr int widthForAllColumns = 400;
        m_list->setColumnHidden(PacketsModel::Term, m_list->width() < m_themes.theme().scaled(widthForAllColumns));
    });
    m_list->header()->setResizeContentsPrecision(0); // measures only the visible rows
    m_list->installEventFilter(this);
    setFocusProxy(m_list); // whoever comes here wants the packets, and Space still stops the time
    setFocusPolicy(Qt::StrongFocus);
    layout->addWidget(m_list, 3);
    inset(m_sums);
}

void PacketsPanel::makeDetails()
{
    m_fields->setRootIsDecorated(false);
    m_fields->setColumnCount(2);
    m_fields->setUniformRowHeights(true);
    m_fields->setFrameShape(QFrame::NoFrame);
    setKind(m_fields, "bare");
    m_fields->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_bytes->setReadOnly(true);
    m_bytes->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_bytes->setFrameShape(QFrame::NoFrame);
    m_bytes->setTabChangesFocus(true);
    setKind(m_bytesNote, "caption");
    m_bytesNote->setWordWrap(true);
    auto* page = new QWidget(m_details);
    auto* rows = new QVBoxLayout(page);
    rows->setContentsMargins(12, 4, 12, 0);
    rows->addWidget(m_bytesNote);
    rows->addWidget(m_bytes, 1);
    m_details->addTab(m_fields, QString());
    m_details->addTab(page, QString());
    connect(m_details, &QTabWidget::tabBarClicked, this, [this] { scrollTo(m_details); });
    for (QWidget* view : {static_cast<QWidget*>(m_fields), static_cast<QWidget*>(m_bytes)}) {
        view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        view->setMinimumHeight(m_list->fontMetrics().lineSpacing() * 6);
    }
    static_cast<QVBoxLayout*>(layout())->addWidget(m_details, 2);
}

void PacketsPanel::makeBreakpoints()
{
    auto* page = new Page(m_details);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(12, 6, 12, 0);
    column->setSpacing(6);
    setKind(m_noBreakpoints, "muted");
    m_noBreakpoints->setWordWrap(true);
    m_breakpoints->setFrameShape(QFrame::NoFrame);
    setKind(m_breakpoints, "bare");
    m_breakpoints->installEventFilter(this);
    m_breakpoints->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_breakpoints->setMinimumHeight(m_breakpoints->fontMetrics().lineSpacing() * 2);
    m_noBreakpoints->setMinimumHeight(m_breakpoints->minimumHeight()); // The first breakpoint must not move the editor.
    column->addWidget(m_noBreakpoints);
    column->addWidget(m_breakpoints, 1);
    column->addWidget(m_editor);
    column->addWidget(m_remove, 0, Qt::AlignRight);
    column->addStretch(0);
    m_details->insertTab(0, page, QString());
    m_details->setCurrentIndex(0);
    connect(m_remove, &QPushButton::clicked, this, &PacketsPanel::removeBreakpoint);
    connect(m_breakpoints, &QListWidget::currentRowChanged, this, [this](int row) { m_remove->setEnabled(row >= 0); });
    connect(m_breakpoints, &QListWidget::itemChanged, this, [this](const QListWidgetItem* item) {
        if (!m_settling)
            m_book.setOn(item->data(Qt::UserRole).toULongLong(), item->checkState() == Qt::Checked);
    });
}

// ------------------------------------------------------------ what is shown

const PacketState* PacketsPanel::chosen() const
{
    const auto* ref = std::get_if<PacketRef>(&m_session.selected());
    if (!ref)
        return nullptr;
    const raft::trace::ClusterState& state = m_session.state();
    if (const auto found = state.inFlight.find(ref->packet); found != state.inFlight.end())
        return &found->second;
    for (const raft::trace::EndedPacket& ended : state.ended) {
        if (ended.packet.id == ref->packet)
            return &ended.packet;
    }
    return nullptr;
}

bool PacketsPanel::isChosenInFlight() const
{
    const auto* ref = std::get_if<PacketRef>(&m_session.selected());
    return ref && m_session.state().inFlight.contains(ref->packet);
}

void PacketsPanel::onSelection()
{
    m_settling = true;
    const auto* ref = std::get_if<PacketRef>(&m_session.selected());
    const QModelIndex row = ref ? m_model.indexOf(ref->packet) : QModelIndex();
    if (row.isValid()) {
        m_list->setCurrentIndex(row);
    } else {
        m_list->selectionModel()->clear();
    }
    m_settling = false;
    refreshDetails();
    refreshButtons();
}

void PacketsPanel::refresh()
{
    m_settling = true;
    const raft::trace::ClusterState& state = m_session.state();
    m_model.show(state, m_session.playhead(), m_session.isOpen() ? raft::cluster::toBeOvertaken(*m_session.trace(), state) : std::set<raft::PacketId>());
    m_manual->setChecked(isManual(state));
    m_editor->setEnabled(m_book.unsupported().isEmpty());
    m_editor->setToolTip(m_book.unsupported());
    const std::vector<raft::NodeId> nodes = state.nodeIds();
    m_editor->setNodes(nodes);
    m_settling = false;
    const auto held = std::count_if(state.inFlight.begin(), state.inFlight.end(), [](const auto& each) { return isHeld(each.second); });
    if (state.inFlight.empty())
        m_sums->setText(tr("No packets in flight. Slow down or pause to catch one."));
    else
        m_sums->setText(tr("%1 in flight, %2 of them held").arg(text::of(state.inFlight.size()), text::of(static_cast<std::uint64_t>(held))));
    const raft::trace::PacketCounts& sums = state.packets;
    m_sums->setToolTip(tr("Packets: %1 sent + %2 duplicated = %3 delivered + %4 lost + %5 in flight")
                           .arg(text::of(sums.sent), text::of(sums.copies), text::of(sums.delivered), text::of(sums.lostTotal()), text::of(sums.inFlight())));
    m_releaseAll->setEnabled(m_session.hasCluster() && held > 0);
    onSelection();
    refreshBreakpoints();
}

void PacketsPanel::refreshButtons()
{
    const bool can = m_session.hasCluster() && isChosenInFlight();
    const PacketState* packet = can ? chosen() : nullptr;
    const auto offer = [this](QWidget* control, bool applies, const raft::cluster::Command& kind, const QString& hint) {
        const QString reason = m_session.unsupported(kind);
        control->setEnabled(applies && reason.isEmpty());
        control->setToolTip(reason.isEmpty() ? hint : reason);
    };
    const bool travels = packet && packet->where != raft::PacketPlace::Inbox;
    offer(m_manual, m_session.hasCluster(), manualMode(true), tr("Hold every packet until you deliver or release it. Timers keep running unless you pause."));
    offer(m_deliver, travels, command::HandlePacket{0, 0, What::DeliverNow}, tr("Deliver this packet immediately, even if it is delayed or held (Return)"));
    offer(m_drop, travels, command::HandlePacket{0, 0, What::Drop}, tr("Drop this packet (Delete)"));
    offer(m_duplicate, travels, command::HandlePacket{0, 0, What::Duplicate}, tr("Send a duplicate of this packet"));
    offer(m_hold, travels, command::HandlePacket{0, 0, What::Hold}, tr("Hold this packet on its link, or release it"));
    offer(m_overtake, travels, command::HandlePacket{0, 0, What::Reorder}, tr("Hold this packet until another one on the same link overtakes it"));
    m_hold->setText(packet && isHeld(*packet) ? tr("Release") : tr("Hold"));
}

void PacketsPanel::refreshDetails()
{
    const PacketState* packet = chosen();
    if (!packet || !packet->msg) {
        m_shown.reset();
        m_fields->clear();
        m_bytes->clear();
        const QString words = tr("Select a packet in the list or in the cluster picture.");
        auto* row = new QTreeWidgetItem(m_fields, {words});
        row->setFirstColumnSpanned(true);
        row->setDisabled(true);
        m_bytesNote->setText(words);
        return;
    }
    if (m_shown == packet->id)
        return; // what it says never changes
    m_shown = packet->id;
    const packets::Anatomy anatomy = packets::dissect(*packet, m_session.state(), m_session.header().cluster);
    m_fields->clear();
    for (const packets::Field& field : anatomy.fields) {
        if (!m_session.header().knows(raft::trace::Known::Inputs) && !field.name.startsWith(u"body."))
            continue; // The envelope belongs to our own protocol.
        auto* row = new QTreeWidgetItem(m_fields, {field.name, field.value});
        row->setFont(1, m_themes.theme().font(FontRole::MonoSmall));
        row->setToolTip(1, field.value);
    }
    m_bytes->setPlainText(packets::hexDump(anatomy.bytes));
    QStringList notes;
    if (!m_session.header().knows(raft::trace::Known::Inputs)) {
        m_bytes->clear();
        notes << tr("The bytes of another program's messages are not recorded.");
    } else if (anatomy.bytes.empty()) {
        notes << tr("This message is too large for a datagram.");
    } else {
        notes << tr("%1, re-encoded from the recorded message. The run's cookie is not recorded and appears as 0.").arg(text::bytes(anatomy.bytes.size()));
        if (m_session.isLab())
            notes << tr("The Lab passes messages in memory.");
        if (anatomy.lacksSnapshot)
            notes << tr("The snapshot data is omitted.");
    }
    m_bytesNote->setText(notes.join(QLatin1Char(' ')));
}

void PacketsPanel::refreshBreakpoints()
{
    m_settling = true;
    const std::vector<raft::cluster::Breakpoint>& all = m_book.all();
    const int row = m_breakpoints->currentRow();
    while (m_breakpoints->count() > static_cast<int>(all.size()))
        delete m_breakpoints->takeItem(m_breakpoints->count() - 1);
    while (m_breakpoints->count() < static_cast<int>(all.size()))
        m_breakpoints->addItem(new QListWidgetItem);
    const auto& stands = m_book.standsAt();
    for (int i = 0; i < m_breakpoints->count(); ++i) {
        const raft::cluster::Breakpoint& breakpoint = all[static_cast<std::size_t>(i)];
        QListWidgetItem* item = m_breakpoints->item(i);
        const QString words = BreakpointBook::words(breakpoint);
        item->setText(words);
        item->setToolTip(words);
        item->setData(Qt::UserRole, QVariant::fromValue<qulonglong>(breakpoint.id));
        item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable);
        item->setCheckState(breakpoint.on ? Qt::Checked : Qt::Unchecked);
        item->setForeground(m_themes.theme().color(stands && stands->breakpoint.id == breakpoint.id ? ColorRole::Accent : ColorRole::Text));
    }
    if (row >= 0 && m_breakpoints->count() > 0)
        m_breakpoints->setCurrentRow(std::min(row, m_breakpoints->count() - 1));
    m_breakpoints->setVisible(!all.empty());
    m_noBreakpoints->setVisible(all.empty());
    m_remove->setVisible(!all.empty());
    m_remove->setEnabled(m_breakpoints->currentRow() >= 0);
    m_details->setTabText(0, all.empty() ? tr("Breakpoints") : tr("Breakpoints (%1)").arg(all.size()));
    if (stands && m_stopped->isHidden()) // The editor may have been scrolled into view, but now the packets matter.
        scrollTo(m_stopped);
    m_stopped->setVisible(stands.has_value());
    if (stands)
        m_stopped->setText(tr("Paused at breakpoint: %1").arg(BreakpointBook::words(*stands)));
    m_settling = false;
}

// ------------------------------------------------------------ what is done

void PacketsPanel::give(What what)
{
    if (const PacketState* packet = isChosenInFlight() ? chosen() : nullptr)
        m_session.submit(command::HandlePacket{packet->id.number, packet->id.copies, what});
}

void PacketsPanel::holdOrRelease()
{
    if (const PacketState* packet = isChosenInFlight() ? chosen() : nullptr)
        give(isHeld(*packet) ? What::Release : What::Hold);
}

// One by one: the links stay held, where they are.
void PacketsPanel::releaseAll()
{
    std::vector<raft::cluster::Command> all;
    for (const auto& [id, packet] : m_session.state().inFlight) {
        if (isHeld(packet))
            all.emplace_back(command::HandlePacket{id.number, id.copies, What::Release});
    }
    m_session.submitAll(all);
}

void PacketsPanel::removeBreakpoint()
{
    if (const QListWidgetItem* item = m_breakpoints->currentItem())
        m_book.remove(item->data(Qt::UserRole).toULongLong());
}

void PacketsPanel::focusPackets()
{
    m_details->setCurrentWidget(m_fields);
    bringIntoView(m_list);
    if (!m_list->currentIndex().isValid() && m_model.rowCount() > 0)
        m_list->setCurrentIndex(m_model.index(0, 0));
}

void PacketsPanel::focusEditor()
{
    if (const PacketState* packet = chosen(); packet && packet->msg) {
        raft::cluster::Breakpoint like;
        like.node = packet->to;
        like.kind = raft::kindOf(*packet->msg);
        m_editor->propose(like);
    }
    m_details->setCurrentIndex(0);
    bringIntoView(m_editor);
}

void PacketsPanel::bringIntoView(QWidget* widget)
{
    widget->setFocus();
    scrollTo(widget);
}

void PacketsPanel::scrollTo(QWidget* widget)
{
    for (QWidget* above = parentWidget(); above != nullptr; above = above->parentWidget()) {
        if (auto* area = qobject_cast<QScrollArea*>(above)) {
            QTimer::singleShot(0, widget, [area, widget] { area->ensureWidgetVisible(widget); }); // it has its place then
            return;
        }
    }
}

// Return delivers, Delete drops or removes; the other deeds have buttons.
bool PacketsPanel::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool isReturn = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter;
        if (watched == m_list && (isReturn || key->key() == Qt::Key_Delete)) {
            give(isReturn ? What::DeliverNow : What::Drop);
            return true;
        }
        if (watched == m_breakpoints && key->key() == Qt::Key_Delete) {
            removeBreakpoint();
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

void PacketsPanel::dress()
{
    m_list->setMinimumHeight(heightOfRows(*m_list, 8));
    m_model.setTheme(m_themes.theme());
    m_bytes->setFont(m_themes.theme().font(FontRole::MonoSmall));
    m_shown.reset();
    refreshDetails();
    refreshBreakpoints();
}

void PacketsPanel::retranslate()
{
    m_manual->setText(tr("Manual"));
    m_manual->setAccessibleName(tr("Manual delivery"));
    m_manualHint->setText(tr("Packets wait until you deliver them."));
    m_list->setAccessibleName(tr("Packets in flight"));
    m_list->setAccessibleDescription(tr("Return delivers the selected packet now. Delete drops it."));
    m_deliver->setText(tr("Deliver now"));
    m_drop->setText(tr("Drop"));
    m_duplicate->setText(tr("Duplicate"));
    m_overtake->setText(tr("Reorder"));
    m_releaseAll->setText(tr("Release all"));
    m_releaseAll->setToolTip(tr("Release all held packets. Held links continue to hold new packets."));
    m_details->setTabText(1, tr("Fields"));
    m_details->setTabText(2, tr("Bytes"));
    m_fields->setHeaderLabels({tr("Field"), tr("Value")});
    m_fields->setAccessibleName(tr("Fields of the selected packet"));
    m_bytes->setAccessibleName(tr("Bytes of the selected packet"));
    m_breakpoints->setAccessibleName(tr("Breakpoints"));
    m_noBreakpoints->setText(tr("No breakpoints yet. Add one to pause the cluster when its condition is met."));
    m_remove->setText(tr("Remove"));
    m_model.retranslate();
    m_shown.reset();
    refresh();
}

void PacketsPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void PacketsPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
