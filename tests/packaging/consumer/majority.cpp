// SPDX-License-Identifier: MIT
#include "raftcore/consensus/raft.h"

#include <iostream>

int main()
{
    std::cout << raft::majorityOf(5) << '\n';
}
