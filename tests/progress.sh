# What tests/run tells about a stage from its log: how far it has come, and where its time went.

describe_progress() { # log: the crates that cargo compiles, the tests that are done, or else the last line
    tr '\r' '\n' <"$1" | awk '
        /^test program: / { program = $3; done = total = 0 }
        /^running [0-9]+ tests?$/ { total = $2 }
        /^test .* \.\.\. / { done++ }
        /^test .* \.\.\. FAILED/ { failed++ }
        /^ *Executable / { next }
        /^ *Building \[/ { sub(/^.*\] /, "compiled ") }
        NF { $1 = $1; last = $0 }
        END { print program ? program ": " done " of " total " tests" (failed ? "; " failed " failed so far" : "") : last }'
}

show_progress() { # stage, log: until it is killed. A terminal gets one line that changes, and a file a line each minute.
    local began=$SECONDS format='%-18s %4d s, %.52s\n' pause=60
    [[ ! -t 1 ]] || format='\r\e[K%-18s %4d s, %.52s' pause=1

    # The pause has no output of its own, so that it keeps no pipe open after the run.
    while sleep $pause >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
        # shellcheck disable=SC2059 # one of the two formats above
        printf "$format" "$1" $((SECONDS - began)) "$(describe_progress "$2")"
    done
}

list_times() { # log of a stage of Rust tests
    echo 'test programs:'
    sed -n 's/^time of program: /    /p' "$1" | sort -rn
    echo 'the twenty slowest tests:'
    awk '/^test program: / { program = $3 }
        /^test .* <[0-9.]+s>$/ { printf "    %.1f s  %s %s\n", substr($NF, 2), program, $2 }' "$1" | sort -rn | sed -n 1,20p
}

remove_progress() { # log: prints it without the lines of progress, and of tests that passed
    tr '\r' '\n' <"$1" | grep -avE -e '^ *$' -e '^ +(Building|Compiling|Executable|Running) ' \
        -e '^(test program:|time of program:|running [0-9]+ test|test result: ok)' -e '^test .* \.\.\. (ok|ignored)'
}
