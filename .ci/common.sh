# Sourced by the other scripts of this folder.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# As on a fresh computer: no locale.
export LANG=C.UTF-8
unset LC_ALL LC_MESSAGES LANGUAGE QUORATE_CHROMIUM QUORATE_FIREFOX QUORATE_GO
