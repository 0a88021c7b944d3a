// SPDX-License-Identifier: MIT
#pragma once

#include <cstddef>
#include <cstdlib>
#include <memory>
#include <type_traits>
#include <utility>
#include <variant>

// A sealed variant is a struct derived from std::variant whose construction, copies, moves, comparison and end are
// compiled once, in the .cpp of its header. With dozens of alternatives std::variant makes thousands of functions of
// them, anew in every file that only makes a value or passes one on: that was half of the time to build. Reading one
// (std::visit, std::get_if, std::holds_alternative) is that of any variant; the two traits follow here.
template <class T>
concept SealedVariant = requires { typename T::Sealed; };

template <SealedVariant T>
struct std::variant_size<T> : std::variant_size<typename T::Sealed> { };

template <std::size_t I, SealedVariant T>
struct std::variant_alternative<I, T> : std::variant_alternative<I, typename T::Sealed> { };

template <class T, class Variant>
inline constexpr bool isAlternativeOf = false;
template <class T, class... Alternatives>
inline constexpr bool isAlternativeOf<T, std::variant<Alternatives...>> = (std::is_same_v<T, Alternatives> || ...);
template <class T, class Variant>
concept AlternativeOf = isAlternativeOf<T, Variant>;

namespace raft::sealed {

template <class Result, class Visitor, class T>
Result call(Visitor& visitor, const void* value)
{
    return visitor(*static_cast<T*>(const_cast<void*>(value)));
}

template <bool isConst, class Visitor, class First, class... Rest>
decltype(auto) dispatch(Visitor& visitor, const std::variant<First, Rest...>& variant, const void* value)
{
    using Head = std::conditional_t<isConst, const First, First>;
    using Result = std::invoke_result_t<Visitor&, Head&>;
    static constexpr Result (*table[])(Visitor&, const void*) = {
        &call<Result, Visitor, Head>, &call<Result, Visitor, std::conditional_t<isConst, const Rest, Rest>>...};
    return table[variant.index()](visitor, value);
}

template <class... Alternatives>
[[gnu::flatten]] const void* addressIn(const std::variant<Alternatives...>& variant)
{
    const void* address = nullptr;
    if (!((address = std::get_if<Alternatives>(&variant)) || ...))
        std::abort(); // valueless
    return address;
}

// A value to move into a variant, and the index of its alternative.
struct Movable {
    std::size_t index;
    void* value;
};

template <class T, class... Alternatives>
consteval std::size_t indexIn(const std::variant<Alternatives...>*)
{
    constexpr bool isIt[] = {std::is_same_v<T, Alternatives>...};
    std::size_t index = 0;
    while (!isIt[index])
        ++index;
    return index;
}

template <class Variant, class T>
void moveAs(Variant& variant, void* value)
{
    variant.template emplace<T>(std::move(*static_cast<T*>(value)));
}

template <class... Alternatives>
void moveInto(std::variant<Alternatives...>& variant, Movable movable)
{
    using Variant = std::variant<Alternatives...>;
    static constexpr void (*table[])(Variant&, void*) = {&moveAs<Variant, Alternatives>...};
    table[movable.index](variant, movable.value);
}

} // namespace raft::sealed

// std::visit for a sealed variant. It instantiates one function per alternative instead of about twenty.
template <class Visitor, SealedVariant Variant>
decltype(auto) visitSealed(Visitor&& visitor, Variant& variant)
{
    return raft::sealed::dispatch<std::is_const_v<Variant>>(visitor, variant, variant.valueAddress());
}

// The members of a sealed variant, inside of its struct and in its .cpp.
#define RAFT_SEALED_VARIANT(Name)                                                                                    \
    using Sealed = variant;                                                                                          \
    template <AlternativeOf<variant> T>                                                                              \
    Name(T value)                                                                                                    \
        : Name(raft::sealed::Movable{raft::sealed::indexIn<T>(static_cast<Sealed*>(nullptr)), &value})               \
    {                                                                                                                \
    }                                                                                                                \
    explicit Name(raft::sealed::Movable movable);                                                                    \
    Name();                                                                                                          \
    Name(const Name&);                                                                                               \
    Name(Name&&) noexcept;                                                                                           \
    Name& operator=(const Name&);                                                                                    \
    Name& operator=(Name&&) noexcept;                                                                                \
    const void* valueAddress() const;                                                                                \
    ~Name();

// Copies and assignments reuse the move constructor, because each defaulted member costs thousands of instantiations.
// `copyRest` copies the members that the struct adds to the variant from `other`.
#define RAFT_SEALED_VARIANT_MEMBERS(Name) RAFT_SEALED_VARIANT_MEMBERS_WITH(Name, (void)0)
#define RAFT_SEALED_VARIANT_MEMBERS_WITH(Name, copyRest)                                                             \
    Name::Name(raft::sealed::Movable movable) { raft::sealed::moveInto(*this, movable); }                            \
    Name::Name() = default;                                                                                          \
    Name::Name(const Name& other) : Name(visitSealed([](const auto& value) { return Name(value); }, other)) { copyRest; } \
    [[gnu::noinline]] Name::Name(Name&&) noexcept = default;                                                         \
    Name& Name::operator=(const Name& other) { return *this = Name(other); }                                         \
    Name& Name::operator=(Name&& other) noexcept                                                                     \
    {                                                                                                                \
        if (this != &other) {                                                                                        \
            std::destroy_at(this);                                                                                   \
            std::construct_at(this, std::move(other));                                                               \
        }                                                                                                            \
        return *this;                                                                                                \
    }                                                                                                                \
    const void* Name::valueAddress() const { return raft::sealed::addressIn(*this); }                                \
    Name::~Name() = default;

// The same for the comparison, where the alternatives have one.
#define RAFT_SEALED_EQUALITY(Name) friend bool operator==(const Name&, const Name&);

#define RAFT_SEALED_EQUALITY_MEMBERS(Name)                                                                           \
    bool operator==(const Name& a, const Name& b)                                                                    \
    {                                                                                                                \
        const auto equals = [&b]<class T>(const T& value) { return value == *static_cast<const T*>(b.valueAddress()); };\
        return a.index() == b.index() && visitSealed(equals, a);                                                     \
    }
