// SPDX-License-Identifier: MIT
#pragma once

#include <QTest>

// These run the event loop until the condition holds. The test fails if that takes too long.
#define WITHIN_MS(limit, condition)                                                                          \
    QVERIFY2(QTest::qWaitFor([&] { return bool(condition); }, limit), #condition)
#define EVENTUALLY(condition) WITHIN_MS(30'000, condition)
// Under a sanitizer, the check of 200 students takes minutes.
#define PATIENTLY(condition) WITHIN_MS(240'000, condition)
