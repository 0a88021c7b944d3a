// SPDX-License-Identifier: MIT
#include "raftcore/storage/statement.h"

#include <QUtf8StringView>

#include <sqlite3.h>

namespace raft::storage {

namespace {

int bindValue(sqlite3_stmt* statement, int place, const Statement::Value& value)
{
    if (std::holds_alternative<std::monostate>(value))
        return sqlite3_bind_null(statement, place);
    if (const auto* number = std::get_if<std::uint64_t>(&value))
        return sqlite3_bind_int64(statement, place,
                                  static_cast<sqlite3_int64>(*number)); // signed, with the same bits
    const auto* blob = std::get_if<Statement::Blob>(&value);
    const std::string_view bytes = blob != nullptr ? blob->bytes : std::get<std::string_view>(value);
    const char* data = bytes.empty() ? "" : bytes.data(); // a null pointer would bind NULL
    const bool isText =
        blob == nullptr && !bytes.contains('\0') && QUtf8StringView(data, std::ssize(bytes)).isValidUtf8();
    return isText ? sqlite3_bind_text64(statement, place, data, bytes.size(), nullptr, SQLITE_UTF8)
                  : sqlite3_bind_blob64(statement, place, data, bytes.size(), nullptr);
}

} // namespace

Statement::~Statement()
{
    sqlite3_finalize(m_handle);
}

bool Statement::check(int code)
{
    if (code != SQLITE_OK && code != SQLITE_ROW && code != SQLITE_DONE && !m_failure)
        m_failure = m_connection.explain(code);
    return !m_failure;
}

// On first use, because its table may not exist before.
bool Statement::prepare()
{
    if (m_handle == nullptr)
        check(sqlite3_prepare_v2(m_connection.handle(), m_sql.c_str(), -1, &m_handle, nullptr));
    return !m_failure;
}

Result<Ok> Statement::runWith(std::span<const Value> parameters)
{
    m_failure.reset();
    if (prepare()) {
        for (int place = 0; const Value& value : parameters)
            check(bindValue(m_handle, ++place, value));
        next();
        check(sqlite3_reset(m_handle));
    }
    if (m_failure)
        return *m_failure;
    return Ok{};
}

bool Statement::next()
{
    if (!prepare())
        return false;
    const int code = sqlite3_step(m_handle);
    return check(code) && code == SQLITE_ROW;
}

bool Statement::isNull(int column) const
{
    return sqlite3_column_type(m_handle, column) == SQLITE_NULL;
}

std::uint64_t Statement::number(int column) const
{
    return static_cast<std::uint64_t>(sqlite3_column_int64(m_handle, column));
}

std::string Statement::text(int column) const
{
    const auto* bytes = static_cast<const char*>(sqlite3_column_blob(m_handle, column));
    return {bytes, bytes + sqlite3_column_bytes(m_handle, column)};
}

} // namespace raft::storage
