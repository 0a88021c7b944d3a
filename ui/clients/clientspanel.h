// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "ui/clients/requestsmodel.h"

#include <optional>
#include <string>
#include <vector>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QToolButton;
class QTreeView;

namespace ui {

class HistoryView;
class IndexFields;
class Session;
class ThemeManager;

// Clients of the cluster: each with the node that it asks, a session or none, and its requests with their outcomes.
class ClientsPanel : public QWidget {
    Q_OBJECT

public:
    ClientsPanel(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    QString client() const { return m_client; }
    void showClient(const QString& client);
    HistoryView& history() { return *m_history; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void makeRows();
    void showOptions();
    void addClient();
    void configure();
    void send();
    void retry();
    void refresh();
    void refreshClients();
    void refreshNodes();
    void refreshSettings(const raft::trace::ClientView* client);
    void refreshRequest(const raft::trace::ClientView* client);
    void retranslate();
    raft::NodeId chosenNode() const;

    Session& m_session;
    ThemeManager& m_themes;
    RequestsModel m_model;
    static const QString usualClient; // who writes in the top bar
    QString m_client = usualClient;
    std::optional<raft::trace::ClientSettings> m_shown; // as the boxes show them, unless the person has changed one since
    std::vector<raft::NodeId> m_nodes;
    QComboBox* m_clients;
    QToolButton* m_add;
    QComboBox* m_node;
    QCheckBox* m_inSession;
    QLabel* m_retriesTitle;
    QSpinBox* m_retries;
    QLabel* m_limitTitle;
    QSpinBox* m_limit; // of open sessions
    QComboBox* m_mode;
    QLineEdit* m_line;
    QPushButton* m_send;
    IndexFields* m_indexes;
    QLabel* m_sums;
    QTreeView* m_list;
    HistoryView* m_history;
    QPushButton* m_retry;
    QToolButton* m_showOptions;
    QWidget* m_options; // a popup with the session and the retries
    bool m_isChosen = false; // by the user; until then, the panel shows a client that has sent something
    bool m_settling = false; // the fields are being set, not by the person
};

} // namespace ui
