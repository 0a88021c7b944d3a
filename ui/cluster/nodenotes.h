// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

namespace ui::picture {

// Puts the notes of the nodes in focus under their words, or else into the nearest free room. They move nothing.
void addNodeNotes(Picture& picture, const scene::Scene& scene);

} // namespace ui::picture
