# What tests/run tells about a stage from its log: how far it has come, where its time went, and why it failed.

describe_progress() { # log: the crates that cargo compiles, the tests that are done, or else the last line
    tr '\r' '\n' <"$1" | awk '
        /^ *Executable / { programs++; next }
        /^ *Running / { started++; next }
        /^ *Finished / { last = ""; next }
        /^test program: / { program = $3; done = total = 0 }
        /^running [0-9]+ tests?$/ { total = $2 }
        /^test .* \.\.\. / { done++ }
        /^test .* \.\.\. FAILED/ { failed++ }
        /^ *Building \[/ { sub(/^.*\] /, "compiled ") }
        NF { $1 = $1; last = $0 }
        END {
            if (program) last = "program " started "/" programs ", test " done "/" total " of " program
            print (failed ? failed " failed; " : "") (last ? last : "running")
        }'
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
    echo 'test programs that take a second or more (tongguan_NAME has the tests that stand beside the code):'
    awk 'sub(/^time of program: /, "") && $1 + 0 >= 1 { printf "%7.1f s  %s, on %.1f cores\n", $1, $2, $3 / 100 }' "$1" | sort -rn
    echo 'the twenty slowest tests:'
    awk '/^test program: / { program = $3 }
        /^test .* <[0-9.]+s>$/ { printf "%7.1f s  %s %s\n", substr($NF, 2), program, $2 }' "$1" | sort -rn | sed -n 1,20p
}

remove_progress() { # copies its input without the lines of progress, and of tests that passed
    tr '\r' '\n' | grep -avE -e '^ *$' -e '^ +(Building|Compiling|Executable|Running) ' \
        -e '^(test program:|time of program:|running [0-9]+ test|test result: ok)' -e '^test .* \.\.\. (ok|ignored)'
}

# Libtest does not capture what a test's child processes print, so such output names no test. It is
# taken to belong to the next test that ends.
remove_output_of_passed_tests() { # log
    awk 'function flush(i) { for (i = 0; i < count; i++) print pending[i]; count = 0 }
        /^test program: / { in_tests = 1; next }
        /^(failures:$|time of program: )/ { flush(); in_tests = 0 }
        !in_tests { print; next }
        /^test [^ ]+ has been running for over / { next }
        /test .* \.\.\. ok|^ok($| <)|^test result: ok/ { count = 0; next }
        { pending[count++] = $0 }
        /test .* \.\.\. FAILED|^FAILED($| <)/ { flush() }
        END { flush() }' "$1"
}

describe_failure() { # log: at most 200 lines. What a time limit killed comes first, then the end of the log.
    local cause='^(killed|still running): ' cause_lines
    cause_lines=$(grep -acE -m 100 "$cause" "$1")

    grep -aE -m 100 "$cause" "$1"
    remove_output_of_passed_tests "$1" | remove_progress | grep -avE "$cause" | cut -c1-400 | tail -n $((200 - cause_lines))
}
