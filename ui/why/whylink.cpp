// SPDX-License-Identifier: MIT
#include "ui/why/whylink.h"

#include "raftcore/analysis/why/questions.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"

#include <QEvent>

#include <algorithm>

namespace ui {

WhyLink::WhyLink(Session& session, QWidget* picture) : QPushButton(picture), m_session(session)
{
    setObjectName(QStringLiteral("whyLink"));
    setKind(this, "link");
    setCursor(Qt::PointingHandCursor);
    hide();
    picture->installEventFilter(this);
    connect(this, &QPushButton::clicked, this, [this] {
        if (m_question)
            Q_EMIT asked(*m_question);
    });
    connect(&m_session, &Session::refreshed, this, &WhyLink::refresh);
    connect(&m_session, &Session::selectionChanged, this, &WhyLink::refresh);
    connect(&m_session, &Session::viewpointChanged, this, &WhyLink::refresh);
    connect(&m_session, &Session::opened, this, &WhyLink::refresh);
}

void WhyLink::setSuppressed(bool isSuppressed)
{
    m_isSuppressed = isSuppressed;
    refresh();
}

void WhyLink::refresh()
{
    m_question = m_session.isOpen() && !m_isSuppressed && !m_session.hasChosenViewpoint() && !m_session.header().isOfLog() ? why::pressing(m_session.selected(), m_session.state()) : std::nullopt;
    // Some questions are answered only for our own nodes, and the link must name the one that it opens.
    if (m_question && !m_session.header().knows(raft::trace::Known::Rules)) {
        const std::vector<why::Question> offered = why::questionsFor(m_question->about, {m_session.state(), m_session.playhead(), *m_session.trace(), m_session.index()});
        if (std::ranges::none_of(offered, [this](const why::Question& each) { return each.isSame(*m_question); }))
            m_question = offered.empty() ? std::nullopt : std::optional(offered.front());
    }
    if (m_question && (m_question->words != accessibleName() || isHidden())) { // hidden, it did not follow the window's size
        setAccessibleName(m_question->words);
        settle();
    }
    setVisible(m_question.has_value());
}

// The picture places the link, in its upper right corner if it can. Where the question would run into the words of the
// node at the top, one word stands for it.
void WhyLink::settle()
{
    if (!m_question)
        return;
    constexpr int margin = 12;
    const int nameOfNode = fontMetrics().horizontalAdvance(QStringLiteral("mmmmmmmmmmmmmmmmmm"));
    const auto say = [this](const QString& words) {
        setText(tr("%1 ›", "a question that is a link").arg(words));
        adjustSize();
    };
    say(m_question->words);
    const bool hasRoom = width() + margin + nameOfNode <= parentWidget()->width() / 2;
    if (!hasRoom)
        say(tr("Why?"));
    setToolTip(hasRoom ? QString() : m_question->words);
    raise();
}

bool WhyLink::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == parentWidget() && event->type() == QEvent::Resize)
        settle();
    return QPushButton::eventFilter(watched, event);
}

void WhyLink::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        settle();
    QPushButton::changeEvent(event);
}

} // namespace ui
