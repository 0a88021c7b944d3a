// SPDX-License-Identifier: MIT
#include "ui/clients/clientspanel.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/clients/historyview.h"
#include "ui/clients/indexfields.h"
#include "ui/session/session.h"
#include "ui/theme/fittingarea.h"
#include "ui/theme/icons.h"
#include "ui/theme/kind.h"
#include "ui/theme/thememanager.h"

#include <QAbstractItemView>
#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QSpinBox>
#include <QStandardItemModel>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

namespace ui {

namespace command = raft::cluster::command;

const QString ClientsPanel::usualClient = QStringLiteral("you");
using raft::ReadMode;

namespace {

constexpr int tallerScript = 4; // pixels that a header in Chinese needs beyond the font's own height
constexpr int usualLimit = 1'000; // of open sessions
constexpr int rangeRow = 5, conditionalRow = 6; // of the request types, after the append and the four reads

// Narrow in its row; its list shows every choice whole.
class NarrowBox : public QComboBox {
public:
    using QComboBox::QComboBox;
    void showPopup() override
    {
        view()->setMinimumWidth(view()->sizeHintForColumn(0) + 2 * view()->frameWidth() + view()->verticalScrollBar()->sizeHint().width());
        QComboBox::showPopup();
    }
};

} // namespace

ClientsPanel::ClientsPanel(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_themes(themes)
    , m_model(themes.theme())
    , m_clients(new NarrowBox(this))
    , m_add(new QToolButton(this))
    , m_node(new NarrowBox(this))
    , m_inSession(new QCheckBox(this))
    , m_retriesTitle(new QLabel(this))
    , m_retries(new QSpinBox(this))
    , m_limitTitle(new QLabel(this))
    , m_limit(new QSpinBox(this))
    , m_mode(new NarrowBox(this))
    , m_line(new QLineEdit(this))
    , m_send(new QPushButton(this))
    , m_indexes(new IndexFields([this] { send(); }, this))
    , m_sums(new QLabel(this))
    , m_list(new QTreeView(this))
    , m_history(new HistoryView(session, themes, this))
    , m_retry(new QPushButton(this))
    , m_showOptions(new QToolButton(this))
    , m_options(new QFrame(this, Qt::Popup))
{
    makeRows();
    connect(m_showOptions, &QToolButton::clicked, this, &ClientsPanel::showOptions);
    connect(m_clients, &QComboBox::activated, this, [this](int at) { showClient(m_clients->itemData(at).toString()); });
    connect(m_add, &QToolButton::clicked, this, &ClientsPanel::addClient);
    connect(m_node, &QComboBox::activated, this, &ClientsPanel::configure);
    connect(m_inSession, &QCheckBox::toggled, this, &ClientsPanel::configure);
    connect(m_retries, &QSpinBox::valueChanged, this, &ClientsPanel::configure);
    connect(m_limit, &QSpinBox::valueChanged, this, &ClientsPanel::configure);
    connect(m_mode, &QComboBox::currentIndexChanged, this, [this] {
        if (m_settling)
            return;
        m_indexes->clear();
        refresh();
    });
    connect(m_line, &QLineEdit::returnPressed, this, &ClientsPanel::send);
    connect(m_send, &QPushButton::clicked, this, &ClientsPanel::send);
    connect(m_retry, &QPushButton::clicked, this, &ClientsPanel::retry);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &ClientsPanel::refresh);
    connect(m_list, &QTreeView::activated, this, [this](const QModelIndex& index) {
        if (const auto* request = m_model.request(index))
            m_session.seekEvent(request->answerEvent != 0 ? request->answerEvent : request->event);
    });
    connect(&m_session, &Session::refreshed, this, [this] {
        if (isVisible())
            refresh();
    });
    connect(&m_session, &Session::opened, this, [this] {
        const bool isKnown = m_session.isOpen() && m_session.state().client(m_client.toStdString());
        m_isChosen = m_isChosen && isKnown;
        m_shown.reset();
        refresh();
    });
    connect(&m_session, &Session::commandRefused, this, [this] { m_shown.reset(); }); // back to what holds
    connect(&m_session, &Session::commandsWhileRewound, this, [this] {
        m_shown.reset();
        refresh();
    }, Qt::QueuedConnection);
    connect(&m_themes, &ThemeManager::changed, this, [this] {
        m_model.setTheme(m_themes.theme());
        m_list->setMinimumHeight(heightOfRows(*m_list, 1) + tallerScript);
    });
    retranslate();
    m_list->setMinimumHeight(heightOfRows(*m_list, 1) + tallerScript);
}

void ClientsPanel::makeRows()
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 2);
    layout->setSpacing(2);
    const auto row = [&](std::initializer_list<std::pair<QWidget*, int>> widgets) {
        auto* line = new QHBoxLayout;
        line->setContentsMargins(12, 0, 12, 0);
        for (const auto& [widget, stretch] : widgets)
            line->addWidget(widget, stretch);
        layout->addLayout(line);
    };
    m_retries->setRange(0, 99);
    m_retriesTitle->setBuddy(m_retries);
    m_limit->setRange(1, 65'536);
    m_limit->setValue(usualLimit);
    m_limit->setGroupSeparatorShown(true);
    m_limitTitle->setBuddy(m_limit);
    setKind(m_line, "mono");
    setKind(m_send, "primary");
    m_send->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setKind(m_sums, "caption");
    m_sums->setWordWrap(true);
    m_line->setMinimumWidth(90);
    for (QComboBox* box : {m_clients, m_node, m_mode}) { // their words are cut before the panel takes the room of others
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(box == m_clients ? 1 : box == m_node ? 5 : 6);
    }
    layout->addWidget(m_history, 100); // up to its maximum, see resizeEvent()
    row({{m_clients, 2}, {m_add, 0}, {m_node, 3}, {m_showOptions, 0}});
    row({{m_mode, 0}, {m_line, 1}, {m_send, 0}});
    layout->addWidget(m_indexes);
    m_list->setModel(&m_model);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setFrameShape(QFrame::NoFrame);
    setKind(m_list, "bare");
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents); // A narrow panel scrolls sideways.
    m_list->header()->setResizeContentsPrecision(0); // measures only the rows in sight
    // A bar that came and went could cover the one row that needs it, and would then flicker for ever.
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    layout->addWidget(m_list, 1);
    row({{m_sums, 1}, {m_retry, 0}});
    m_add->setIcon(themedIcon(QStringLiteral("plus"), m_themes));
    setKind(m_add, "quiet");
    m_showOptions->setIcon(themedIcon(QStringLiteral("adjustments"), m_themes));
    setKind(m_showOptions, "quiet");
    setKind(m_options, "popover");
    auto* form = new QFormLayout(m_options);
    form->addRow(m_inSession);
    form->addRow(m_retriesTitle, m_retries);
    form->addRow(m_limitTitle, m_limit);
    const QWidgetList order{m_history, m_clients, m_add, m_node, m_showOptions, m_mode, m_line,
                            m_indexes->fields()[0], m_indexes->fields()[1], m_send, m_list, m_retry};
    for (qsizetype i = 1; i < order.size(); ++i)
        setTabOrder(order[i - 1], order[i]);
}

// The history gets its room first, and the list gets the rest.
void ClientsPanel::resizeEvent(QResizeEvent* event)
{
    const int fewLanes = 10 * fontMetrics().lineSpacing();
    m_history->setMaximumHeight(std::max(fewLanes, height() * 2 / 5));
    QWidget::resizeEvent(event);
}

void ClientsPanel::showOptions()
{
    m_options->adjustSize();
    QRect place = m_options->rect();
    place.moveTopRight(m_showOptions->mapToGlobal(m_showOptions->rect().bottomRight()));
    const QRect room = screen()->availableGeometry();
    m_options->move(std::max(place.left(), room.left()), std::min(place.top(), room.bottom() - place.height()));
    m_options->show();
    m_inSession->setFocus(Qt::PopupFocusReason);
}

void ClientsPanel::showClient(const QString& client)
{
    m_client = client;
    m_isChosen = true;
    m_shown.reset();
    refresh();
}

// A client with a name of its own, known to the cluster from now on.
void ClientsPanel::addClient()
{
    for (int number = 1;; ++number) {
        const QString name = QStringLiteral("client%1").arg(number);
        if (m_clients->findData(name) >= 0)
            continue;
        showClient(name);
        m_session.submit(command::ConfigureClient{name.toStdString(), {}, false, 0});
        return;
    }
}

raft::NodeId ClientsPanel::chosenNode() const
{
    const int at = m_node->currentIndex();
    return at >= 1 && static_cast<std::size_t>(at) <= m_nodes.size() ? m_nodes[static_cast<std::size_t>(at - 1)] : raft::NodeId();
}

void ClientsPanel::configure()
{
    if (m_settling)
        return;
    const int limit = m_limit->value();
    if (!std::exchange(m_isChosen, true))
        m_client = usualClient;
    m_session.submit(command::ConfigureClient{m_client.toStdString(), chosenNode(), m_inSession->isChecked(), static_cast<std::uint64_t>(m_retries->value()),
                                              limit == usualLimit ? 0 : static_cast<std::uint64_t>(limit)});
}

void ClientsPanel::send()
{
    if (!m_isChosen && m_client != usualClient) // A request by hand is no part of a stream.
        showClient(usualClient);
    const QString words = m_line->text().trimmed().isEmpty() ? m_line->placeholderText() : m_line->text().trimmed();
    const std::string client = m_client.toStdString();
    const int mode = m_mode->currentIndex();
    if (mode <= 0)
        m_session.submit(command::AppendCommand{chosenNode(), client, {words.toStdString()}, {}, {}});
    else if (mode == conditionalRow)
        m_session.submit(command::AppendCommand{chosenNode(), client, {words.toStdString()}, m_indexes->index(), std::optional<raft::Term>(m_indexes->second())});
    else if (mode == rangeRow)
        m_session.submit(command::ReadRange{chosenNode(), client, m_indexes->index(), raft::Index(m_indexes->second().value_or(0))});
    else
        m_session.submit(command::ReadState{chosenNode(), client, words.toStdString(), static_cast<ReadMode>(mode - 1)});
}

void ClientsPanel::retry()
{
    if (const auto* request = m_model.request(m_list->currentIndex()))
        m_session.submit(command::RetryRequest{m_client.toStdString(), request->request.serial, {}});
}

void ClientsPanel::refreshClients()
{
    QStringList names;
    for (const raft::trace::ClientView& client : m_session.state().clients)
        names << QString::fromStdString(client.id);
    if (!m_isChosen)
        m_client = names.isEmpty() || names.contains(usualClient) ? usualClient : names.constFirst();
    if (m_session.hasCluster() || names.isEmpty()) { // in a recording nobody new comes
        names.prepend(usualClient);
        names << m_client; // a new one is known when the command has been carried out
    }
    names.removeDuplicates();
    if (!names.contains(m_client))
        m_client = names.constFirst();
    QStringList shown;
    for (int i = 0; i < m_clients->count(); ++i)
        shown << m_clients->itemData(i).toString();
    if (shown != names) {
        m_clients->clear();
        for (const QString& name : names)
            m_clients->addItem(name == usualClient ? tr("you", "a client") : name, name);
    }
    m_clients->setCurrentIndex(static_cast<int>(std::max<qsizetype>(0, names.indexOf(m_client))));
}

void ClientsPanel::refreshNodes()
{
    std::vector<raft::NodeId> nodes = m_session.state().nodeIds();
    if (nodes == m_nodes && m_node->count() > 0)
        return;
    m_nodes = std::move(nodes);
    m_node->clear();
    m_node->addItem(tr("anywhere"));
    for (const raft::NodeId& node : m_nodes)
        m_node->addItem(tr("to %1").arg(text::of(node)));
    m_shown.reset();
}

// As the client was last told to ask, whoever told it, unless the person has just changed something.
void ClientsPanel::refreshSettings(const raft::trace::ClientView* client)
{
    const raft::trace::ClientSettings now = client ? client->settings : raft::trace::ClientSettings();
    if (now != m_shown) {
        const auto at = std::find(m_nodes.begin(), m_nodes.end(), now.node);
        m_node->setCurrentIndex(at == m_nodes.end() ? 0 : 1 + static_cast<int>(at - m_nodes.begin()));
        m_inSession->setChecked(now.session);
        m_retries->setValue(static_cast<int>(now.retries));
        m_limit->setValue(now.sessionLimit == 0 ? usualLimit : static_cast<int>(now.sessionLimit));
        m_shown = now;
    }
    const bool isOpen = client && !client->session.isZero();
    const bool hasExpired = client && !client->expired.isZero() && (isOpen ? client->session == client->expired : now.session);
    m_inSession->setText(hasExpired ? tr("session %1 has expired").arg(text::of(client->expired))
                         : isOpen   ? tr("in session %1").arg(text::of(client->session))
                                    : tr("use a session"));
    m_inSession->setToolTip(hasExpired ? tr("Too many sessions were open, so the least recently used one expired. The next command opens a new session (%1).").arg(text::citation(raft::cite::dissertation("6.3")))
                                       : tr("In a session, a retried request is applied only once (%1)").arg(text::citation(raft::cite::dissertation("6.3"))));
}

// Unless the person types other numbers, a range is all that the nodes have, and a condition is the last index that
// this client was told.
void ClientsPanel::refreshRequest(const raft::trace::ClientView* client)
{
    const bool areOurNodes = !m_session.isOpen() || m_session.header().knows(raft::trace::Known::Reasons);
    for (const int row : {rangeRow, conditionalRow})
        static_cast<QStandardItemModel*>(m_mode->model())->item(row)->setEnabled(areOurNodes);
    if (!areOurNodes && m_mode->currentIndex() >= rangeRow)
        m_mode->setCurrentIndex(0);
    const int mode = m_mode->currentIndex();
    m_line->setPlaceholderText(mode == 0 || mode == conditionalRow ? QStringLiteral("set x 3") : QStringLiteral("get x"));
    m_line->setHidden(mode == rangeRow);
    m_indexes->setHidden(mode < rangeRow);
    if (mode == rangeRow) {
        raft::Index first(1);
        for (const raft::trace::NodeState& node : m_session.state().nodes) {
            if (chosenNode().isEmpty() || node.id == chosenNode())
                first = std::max(first, node.log.firstIndex());
        }
        return m_indexes->askForRange(first);
    }
    raft::Index told;
    for (int row = 0; mode == conditionalRow && client != nullptr && row < m_model.rowCount(); ++row) {
        const auto& response = m_model.request(m_model.index(row, 0))->response;
        if (response && response->outcome == raft::trace::Outcome::Ok)
            told = std::max(told, response->index);
    }
    m_indexes->askForCondition(told);
}

void ClientsPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void ClientsPanel::refresh()
{
    m_settling = true;
    refreshClients();
    refreshNodes();
    const raft::trace::ClientView* client = m_session.state().client(m_client.toStdString());
    refreshSettings(client);
    m_model.show(client, m_session.playhead());
    refreshRequest(client);
    const bool can = m_session.hasCluster();
    for (QWidget* widget : std::initializer_list<QWidget*>{m_add, m_node, m_inSession, m_retries, m_mode, m_line, m_send, m_indexes})
        widget->setEnabled(can);
    m_limit->setEnabled(can && m_inSession->isChecked());
    const auto* chosen = m_model.request(m_list->currentIndex());
    m_retry->setEnabled(can && chosen);
    const bool hasSession = client && client->settings.session && !(client->session.isZero() && client->expired.isZero());
    const QString session = hasSession ? QStringLiteral(" · ") + m_inSession->text() : QString();
    m_sums->setText(client ? tr("%1 accepted, %2 rejected, %3 unknown").arg(text::of(client->ok), text::of(client->refused), text::of(client->unknown)) + session
                    : m_session.isOpen() && !m_session.header().knows(raft::trace::Known::Clients) ? tr("Requests are unknown.")
                    : can  ? tr("No requests yet. Type a command and click Send.")
                           : tr("No requests yet."));
    m_settling = false;
}

void ClientsPanel::retranslate()
{
    m_settling = true;
    const int mode = std::max(0, m_mode->currentIndex());
    m_mode->clear();
    m_mode->addItem(tr("Append"));
    m_mode->setItemData(0, tr("Append the command to the replicated log"), Qt::ToolTipRole);
    const std::initializer_list<QString> hints{tr("The read goes through the log. It is as slow as a write, but never stale."),
                                               tr("The leader confirms its leadership with a majority before it replies (%1)").arg(text::citation(raft::cite::dissertation("6.4"))),
                                               tr("The leader replies on its own while it holds a lease. This is safe only if clock drift is bounded (%1).").arg(text::citation(raft::cite::dissertation("6.4.1"))),
                                               tr("The node replies from its own state machine, so the result may be stale")};
    for (int i = 0; i < 4; ++i) {
        m_mode->addItem(tr("Read: %1").arg(Narrator::readMode(static_cast<ReadMode>(i))));
        m_mode->setItemData(i + 1, *(hints.begin() + i), Qt::ToolTipRole);
    }
    m_mode->addItem(tr("Read entries"));
    m_mode->setItemData(rangeRow, tr("Read a range of committed entries from the log"), Qt::ToolTipRole);
    m_mode->addItem(tr("Append if"));
    m_mode->setItemData(conditionalRow, tr("Append the command only if no client has appended after the given entry"), Qt::ToolTipRole);
    m_mode->setCurrentIndex(mode);
    m_clients->setAccessibleName(tr("Client"));
    m_clients->clear(); // one of them has a name in every language
    m_node->setAccessibleName(tr("Target node"));
    m_mode->setAccessibleName(tr("Request type"));
    m_line->setAccessibleName(tr("Command or query"));
    m_list->setAccessibleName(tr("This client's requests"));
    m_showOptions->setToolTip(tr("Session and retries"));
    m_showOptions->setAccessibleName(m_showOptions->toolTip());
    m_add->setToolTip(tr("Add a client"));
    m_add->setAccessibleName(m_add->toolTip());
    m_limitTitle->setText(tr("Session limit"));
    m_limit->setAccessibleName(tr("Session limit"));
    m_limit->setToolTip(tr("The maximum number of sessions in the cluster. If this client opens one too many, the least recently used session expires."));
    m_retriesTitle->setText(tr("Retries"));
    m_retries->setAccessibleName(tr("Number of retries"));
    m_retries->setToolTip(tr("How many times the client retries on another node when the outcome of a request is unknown"));
    m_send->setText(tr("Send"));
    m_retry->setText(tr("Retry"));
    m_retry->setToolTip(tr("Send the selected request to another node with the same serial number"));
    m_node->clear(); // read anew
    m_model.retranslate();
    m_settling = false;
    refresh();
}

void ClientsPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace ui
