# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Completion of etcdscope and etcdscope-cli for bash. The options and the subcommands come from their help.

# Offers those lines of standard input that begin with $1.
_etcdscope_offer() {
    local line typed=${1#[\"\']}
    while IFS= read -r line; do
        [[ -n $line && $line == "${typed//\\/}"* ]] || continue
        [[ $typed == "$1" ]] && printf -v line %q "$line"
        COMPREPLY+=("$line")
    done
}

_etcdscope() {
    local program=${1/#\~/$HOME} current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD - 1]}
    local help verbs word before='' verb='' choices=''
    COMPREPLY=()
    # bash makes three words of --option=value.
    if [[ $current == = ]]; then
        current=
    elif [[ $previous == = ]]; then
        previous=${COMP_WORDS[COMP_CWORD - 2]}
    fi

    help=$("$program" --help 2>/dev/null) || return
    verbs=$(sed -n '/ help SUBCOMMAND/,/^$/s/^  \([a-z][a-z]*\) .*/\1/p' <<<"$help")
    for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
        if [[ -z $verb && $before != --workspace && $'\n'$verbs$'\n' == *$'\n'"$word"$'\n'* ]]; then
            verb=$word
            help=$("$program" "$verb" --help 2>/dev/null)
        fi
        [[ $word == = ]] || before=$word
    done

    case $previous in
    --api) choices='auto v3 v2' ;;
    --apply) choices='agreed all' ;;
    --proxy) choices='none' ;;
    --salvage) choices='certain uncertain' ;;
    --only) choices='deletes writes leases members access' ;;
    --transport) choices='auto grpc gateway' ;;
    --theme) choices='system light dark' ;;
    --load) choices='everything on-demand' ;;
    --workspace) choices='keys watch leases locks changes cluster usage access transfer log' ;;
    esac
    if [[ -n $choices ]]; then
        _etcdscope_offer "$current" <<<"${choices// /$'\n'}"
    elif [[ $previous == --profile ]]; then
        _etcdscope_offer "$current" < <("$program" find --list-profiles 2>/dev/null)
    elif [[ $previous == --against || $previous == --* && ($help == *" $previous <FILE>"* || $help == *" $previous <FOLDER>"*) ]]; then
        compopt -o default 2>/dev/null
    elif [[ $previous == --* && ($help == *" $previous <"* || $help == *" $previous, --"*) ]]; then
        return # a value that only the user knows
    elif [[ $current == -* ]]; then
        _etcdscope_offer "$current" < <(sed -n 's/^  \(-[^ ]*\( -[^ ]*\)*\).*/\1/p' <<<"$help" | grep -o -- '--[a-z-]*')
    elif [[ -z $verb && ($program == *-cli || $previous == help) ]]; then
        _etcdscope_offer "$current" <<<"$verbs"$'\nhelp'
    elif [[ $verb == check || $verb == wal ]]; then
        compopt -o default 2>/dev/null
    elif [[ -z $verb ]]; then
        [[ -n $current ]] && _etcdscope_offer "$current" <<<"$verbs"$'\nhelp'
        compopt -o default 2>/dev/null
    fi
    return 0
}

complete -F _etcdscope etcdscope etcdscope-cli
