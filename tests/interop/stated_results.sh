# shellcheck shell=bash
# For the scripts that run the commands of the manual. They define `fail`, and the array `clean`,
# which runs a command in an empty environment.

check_stated_results() { # runs calls.sh, which must print what the comments behind its lines say
    sed -n 's/.*  # //p' calls.sh >expected
    [[ -s expected ]] || fail 'no call states its result'

    "${clean[@]}" timeout 120 bash -u calls.sh >printed 2>&1
    diff -u expected printed || fail 'the calls print something else'
}
