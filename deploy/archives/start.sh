#!/bin/sh
# A double click starts Tongguan and opens it in the browser. With arguments, this runs that command on the same data.
# The data lie outside this folder, so that a newer version finds them.
starter=$(readlink -f -- "$0") || starter=$0
program=${starter%/*}/bin/tongguan
export TONGGUAN_STARTER="$starter"

run() {
    if [ ! -x "$program" ]; then
        echo 'The program is missing. Extract the whole archive, and start this file in the extracted folder.' >&2
        echo '找不到程序。请先解压整个压缩包，再在解压后的文件夹中运行本文件。' >&2
        return 1
    fi
    (umask 077 && mkdir -p "$HOME/Tongguan-data") && cd "$HOME/Tongguan-data" || return 1
    [ $# -eq 0 ] || exec "$program" "$@"
    "$program" serve --open
}

if [ $# -gt 0 ]; then
    run "$@"
    exit
fi

# A file manager on Linux gives a script no window, so nobody could read an error or stop the program.
if [ ! -t 0 ] && [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
    for terminal in 'x-terminal-emulator -e' 'gnome-terminal --' 'ptyxis --' 'konsole -e' 'xfce4-terminal -x' 'xterm -e'; do
        # shellcheck disable=SC2086 # the name and its option are two words
        command -v "${terminal% *}" >/dev/null && exec $terminal "$starter"
    done
fi

run && exit
code=$?
printf '\nPress Enter to close this window. 按回车键关闭本窗口。\n' >&2
[ ! -t 0 ] || read -r _
exit $code
