// SPDX-License-Identifier: Apache-2.0
#include "core/playground/oddkeys.h"

namespace etcdscope {

namespace {

/// Of a literal with NUL bytes in it.
template<size_t size> QByteArray bytes(const char (&literal)[size])
{
    return QByteArray(literal, qsizetype(size) - 1);
}

QByteArray longKey()
{
    QByteArray key = "/odd/4096-bytes/";
    while (key.size() < 4096)
        key += "the-long-way-home-";
    return key.left(4096);
}

} // namespace

std::vector<SampleKey> oddKeys()
{
    return {
        {"/odd/a", "both a key and a folder\n"},
        {"/odd/a-b", "sorts between a and a/\n"},
        {"/odd/a/", "a key that ends in a slash\n"},
        {"/odd/a/b", "a key below another key\n"},
        {"/odd//two//slashes", "two slashes in a row\n"},
        {"/odd/empty//segment", "a folder with an empty name\n"},
        {"/odd/trailing", "not the same key as /odd/trailing/\n"},
        {"/odd/trailing/", "not the same key as /odd/trailing\n"},
        {"/odd/dots/.", "not the current directory\n"},
        {"/odd/dots/..", "not the parent directory\n"},
        {"/odd/ spaces at both ends ", "one at the front, one at the end\n"},
        {"/odd/back\\slash\\x41", "contains backslashes and what looks like an escape\n"},
        {"/odd/quotes \"double\" 'single' `back`", "difficult to paste into a shell\n"},
        {"/odd/$HOME;*?[a-z]|&", "even more difficult to paste into a shell\n"},
        {"/odd/100%/%2Fnot%2fa%2Fslash", "percent signs are not escapes\n"},
        {"/odd/tab\tand\nnewline\r", "control characters, with a carriage return at the end\n"},
        {bytes("/odd/nul\0in the middle"), "a C program would stop at the NUL byte\n"},
        {"/odd/bell\a\x1b[31mred", "would ring and turn red in a terminal\n"},
        {"/odd/not-utf8/caf\xe9", "Latin-1\n"},
        {"/odd/not-utf8/\xff\xfe\x80", "not text in any encoding\n"},
        {"/odd/not-utf8/cut-\xf0\x9f\xa6", "a fox without its last byte\n"},
        {"/odd/unicode/caf\xc3\xa9", "the last letter is one code point\n"},
        {"/odd/unicode/cafe\xcc\x81", "looks the same, but the last letter is two code points\n"},
        {"/odd/unicode/\xf0\x9f\xa6\x8a", "a fox\n"},
        {"/odd/unicode/\xe8\x8c\xb6", "tea\n"},
        {"/odd/unicode/zero\xe2\x80\x8bwidth", "an invisible space inside\n"},
        {"/odd/unicode/gpj.\xe2\x80\xae"
         "exe",
         "the letters after the mark are shown from right to left\n"},
        {"/odd/unicode/\xd8\xb4\xd8\xa7\xd9\x8a", "tea again, written from right to left\n"},
        {"/odd/upper", "lower case\n"},
        {"/odd/UPPER", "upper case, a different key\n"},
        {longKey(), "the key has 4,096 bytes\n"},
        {"/odd/\xff\xff", "almost the last possible key of this folder\n"},
    };
}

} // namespace etcdscope
