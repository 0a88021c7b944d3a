// SPDX-License-Identifier: MIT

module lab

go 1.13
