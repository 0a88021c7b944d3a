// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "app/window/common/windowcontext.h"
#include "raftcore/cluster/commands/verbs.h"

class QMenu;
class QPushButton;

namespace app {

// A button for each command that an exercise allows, for the toolbar. One that acts on a node or a link asks for it
// in a menu, so nothing has to be selected first. Buttons that find no room move into a last menu.
class ExerciseCommands : public QWidget {
    Q_OBJECT

public:
    explicit ExerciseCommands(const WindowContext& context);

    void setAllowed(
        const std::vector<std::string>& words); // the exercise's `allow`; also after a change of language
    [[nodiscard]] bool allowsAppend() const
    {
        return m_allowsAppend;
    } // The toolbar has its own controls for that.

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override
    {
        return sizeHint();
    } // The toolbar's figures give way first.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Offer { // has either `run` or `fill`
        QString title;
        std::function<std::optional<QString>()> obstacle{};
        std::function<void()> run{};
        std::function<void(QMenu&)> fill{};
        QPushButton* button = nullptr;
    };

    [[nodiscard]] Offer offerOf(const raft::cluster::Verb& verb);
    void fillWithTargets(QMenu& menu, const QString& action);
    void fillWithLinks(QMenu& menu, bool holds);
    void fillWithReads(QMenu& menu);
    void fillWithRest(QMenu& menu);
    QPushButton* addButton(const Offer& offer);
    void refresh();
    void place();

    const WindowContext& m_context;
    std::vector<Offer> m_offers;
    QPushButton* m_more = nullptr;
    bool m_allowsAppend = false;
};

} // namespace app
