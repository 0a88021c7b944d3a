// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/sqliteconnection.h"

#include <optional>
#include <span>
#include <string_view>

struct sqlite3_stmt;

namespace raft::storage {

// A prepared SQL statement. After a failure it returns no rows, and failure() says why.
class Statement {
public:
    struct Blob {
        std::string_view bytes;
    };
    // A string is stored as text if it is valid UTF-8 without zero bytes, and otherwise as a blob.
    using Value = std::variant<std::monostate, std::uint64_t, std::string_view, Blob>;

    Statement(const SqliteConnection& connection, std::string sql)
        : m_connection(connection)
        , m_sql(std::move(sql))
    { }
    ~Statement();
    Q_DISABLE_COPY_MOVE(Statement)

    Result<Ok> run(std::initializer_list<Value> parameters = {}) { return runWith(parameters); }
    Result<Ok> runWith(std::span<const Value> parameters);

    bool next();
    bool isNull(int column) const;
    std::uint64_t number(int column) const;
    std::string text(int column) const;
    const std::optional<Error>& failure() const { return m_failure; }

private:
    bool prepare();
    bool check(int code);

    const SqliteConnection& m_connection;
    std::string m_sql;
    sqlite3_stmt* m_handle = nullptr;
    std::optional<Error> m_failure;
};

} // namespace raft::storage
