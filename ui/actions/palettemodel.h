// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractListModel>

#include <functional>
#include <memory>

namespace ui {

class ActionRegistry;
class PaletteSearch;
struct PaletteCatalog;
struct PaletteMatch;

/// One line of the command palette.
struct PaletteRow {
    QString id;
    QString title;
    QString description;
    QString category;
    QString shortcut;
    QString reason; ///< empty where allowed
    QString icon;
    bool harmful = false;
    bool checked = false;
    bool isGuess = false; ///< runs only after the user has selected it
    QList<int> positions; ///< matched characters of the title
    std::function<void()> run; ///< empty while an argument is missing
    QString completion; ///< then the query continues from this text
    QString proposal;   ///< and this value is proposed
};

/// What the palette offers for a query: exact matches before partial ones, and within each group enabled commands
/// first. An empty query lists the recently used commands, then all others in the order of the menus.
class PaletteModel : public QAbstractListModel {
    Q_OBJECT

public:
    explicit PaletteModel(ActionRegistry& registry, QObject* parent = nullptr);
    ~PaletteModel() override;

    /// `extend` adds commands and words to the actions of the registry whenever the catalog is loaded.
    void setExtension(std::function<void(PaletteCatalog&)> extend);
    /// The next query reads all titles and states again.
    void reload();
    /// Offers only this row's command for as long as the query starts with the row's completion.
    void continueWith(const PaletteRow& chosen);
    void setQuery(const QString& query);
    [[nodiscard]] QString query() const { return m_query; }
    [[nodiscard]] const PaletteRow& row(int index) const { return m_rows.at(index); }
    void noteUse(const QString& id);

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override;

private:
    [[nodiscard]] PaletteRow rowOf(const PaletteMatch& match, const QString& typed) const;
    [[nodiscard]] QList<PaletteRow> rowsOf(const PaletteMatch& match, const QStringList& nodes) const;

    ActionRegistry& m_registry;
    std::function<void(PaletteCatalog&)> m_extend;
    std::unique_ptr<PaletteSearch> m_search;
    PaletteRow m_continued;
    QString m_query;
    QList<PaletteRow> m_rows;
    QStringList m_recent;
};

} // namespace ui
