# shellcheck shell=sh disable=SC2154 # launcher.sh sets the other variables
# Starts a node's JVM with its default options and its class-data archive. The launchers of all nodes set $library to
# this file's path, and source it.

failure=1
. "${library%/*}/launcher.sh"

same_time() {
    [ -f "$1" ] && [ -f "$2" ] && [ ! "$1" -nt "$2" ] && [ ! "$1" -ot "$2" ]
}

# Fails if $jar is that of a clone, and does not match the sources. Maelstrom would not wait for a build.
# The workbench and bench have built the jars of the launchers that they list, and must not measure the check.
check_sources() {
    case :${GCOUNTER_JARS_CHECKED:-}: in
        *:"$script":*) return ;;
    esac
    module=${jar#"$home"/}
    module=${module%%/*}
    [ ! -f "$home/.mvn/checksum" ] || sh "$home/.mvn/checksum" check "$module" ||
        fail "$jar does not match its sources: run 'mvn -Dquick package' in $home"
}

# Sets $shaping to those of $user_options that the JVM requires an archive to be made with, and $shape to a name for
# them. They change the layout of objects, or the modules. From 32 GiB on, a heap has no compressed pointers.
find_shaping_options() {
    shaping= shape= first_word=
    for word in $user_options; do
        option=${word#[\"\']}
        option=$first_word${option%[\"\']} first_word=
        parse_option "$option"
        case $flag in
            --add-exports | --add-modules | --add-opens | --add-reads | --enable-native-access)
                first_word=$option=
                continue
                ;;
            --add-exports=* | --add-modules=* | --add-opens=* | --add-reads=* | --enable-native-access=*) ;;
            UseZGC | UseCompressed* | UseCompactObjectHeaders | CompactStrings | ObjectAlignmentInBytes) ;;
            InitialHeapSize | M??HeapSize | MaxRAM) [ "$bytes" -gt $((31 << 30)) ] || continue ;;
            *) continue ;;
        esac
        shaping="$shaping $option"
        shape=$shape,${option#-XX:}
    done
}

# find_archive CLASS [ARGUMENT...]: sets $archive to the class-data archive of $jar, which halves a node's start time.
# Each launcher has its own, because the programs of one jar load different classes. So has each set of options that
# shape it. The script archive-classes makes the archive, and explains which classes it holds.
#
# An archive only fits the jar and the JDK that it was made from, and the JVM silently ignores any other. So two stamp
# files record their modification times. If a stamp differs, this node starts without an archive, and a background
# process makes one for the next start. The build's archive is not enough: a package runs on a JDK that the build has
# never seen, and an experiment with --jdk would compare a node that has an archive with one that has none.
# Benchmarks set GCOUNTER_AWAIT_ARCHIVE, so that even the first node that they measure has its archive.
find_archive() {
    find_shaping_options
    classes=${jar%/*}/class-data/$name$shape$jdk
    archive=$classes/classes.jsa
    if ! { same_time "$jar" "$classes/jar" && same_time "$jdk/lib/modules" "$classes/modules" && [ -f "$archive" ] &&
        IFS= read -r made_from <"$classes/jar" && [ "$made_from" = "$jar" ]; }; then
        archive=
        maker=$home/lib/archive-classes
        [ -f "$maker" ] || maker=$home/counter-node/src/build/archive-classes
        [ -f "$jdk/lib/modules" ] || return 0
        if [ -z "${GCOUNTER_AWAIT_ARCHIVE:-}" ]; then
            (SHAPING_OPTIONS=$shaping sh "$maker" "$jdk" "$jar" "$classes" "$@" &)
        elif SHAPING_OPTIONS=$shaping sh "$maker" "$jdk" "$jar" "$classes" "$@"; then
            archive=$classes/classes.jsa
        fi </dev/null >/dev/null 2>&1
    fi
}

# Under Maelstrom a node lives for some seconds, and the options below are chosen for that. To measure one of them,
# reverse it with --java-opts in an experiment: see counter-bench/doc/experiments.md.

# A node makes little garbage, so a small heap and the serial collector are enough. G1 takes more memory, and more
# CPU time in a flood. Out of memory, a node exits, because some of its threads may have died.
memory="-XX:+UseSerialGC -Xms16m -Xmx128m -XX:+ExitOnOutOfMemoryError -XX:-UsePerfData"

# Only the quick compiler, C1, runs. The optimising compiler, C2, pays only in a flood of millions of requests a second.
# At the rates of a test it costs more CPU time than it saves, and it lengthens the tail while it compiles.
# C1 keeps the JDK's thresholds and number of threads, because the rehearsal warms the node up before a test starts.
compiler=-XX:TieredStopAtLevel=1

# Stdout is reserved for messages. Unlike -Xlog:disable, this keeps the logs that the user directs elsewhere.
output="-Xlog:all=off:stdout -Xlog:jfr*=error:stderr -XX:+DisplayVMOutputToStderr"

# Appends GCOUNTER_VARIANT_OPTS to $options, in place of a collector or a heap size that conflicts with it. An
# experiment sets that variable for a wrapper of a launcher, because the wrapper may set COUNTER_JAVA_OPTS itself.
append_variant() {
    user_options=$GCOUNTER_VARIANT_OPTS kept=
    set -f
    for own in $options; do
        case $own in
            -XX:+Use*GC | -Xm[sx]* | -XX:*HeapSize=*) is_replaced "$own" && continue ;;
        esac
        kept="$kept $own"
    done
    set +f
    options="$kept $GCOUNTER_VARIANT_OPTS"
}

# run_node USER-OPTIONS PROGRAM [ARGUMENT...]: runs $jar. PROGRAM is a main class with its fixed arguments.
# shellcheck disable=SC2086 # the program is a list of words
run_node() {
    options=$1 program=$2 archive=
    shift 2
    [ -z "${GCOUNTER_VARIANT_OPTS:-}" ] || append_variant
    check_sources
    # In a clone, the build leaves an archive beside the jar.
    case $jar in
        "$home"/lib/* | *:*) copy_jar ;;
    esac
    read_user_options "$options"
    check_aot_cache
    is_replaced -XX:SharedArchiveFile= || find_archive $program
    # With -cp, a node starts sooner than with -jar.
    run_java "$memory $compiler $output" "$options" $strict_cache ${archive:+"-XX:SharedArchiveFile=$archive"} \
        -cp "$jar" $program "$@"
}
