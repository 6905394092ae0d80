// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <vector>

namespace etcdscope {

/// The opcodes of protocols 0 to 5, as Python's pickletools names them.
enum class PickleCode : uchar {
    Mark = '(',
    Stop = '.',
    Pop = '0',
    PopMark = '1',
    Dup = '2',
    Float = 'F',
    Int = 'I',
    BinInt = 'J',
    BinInt1 = 'K',
    Long = 'L',
    BinInt2 = 'M',
    None = 'N',
    PersId = 'P',
    BinPersId = 'Q',
    Reduce = 'R',
    String = 'S',
    BinString = 'T',
    ShortBinString = 'U',
    Unicode = 'V',
    BinUnicode = 'X',
    Append = 'a',
    Build = 'b',
    Global = 'c',
    Dict = 'd',
    EmptyDict = '}',
    Appends = 'e',
    Get = 'g',
    BinGet = 'h',
    Inst = 'i',
    LongBinGet = 'j',
    List = 'l',
    EmptyList = ']',
    Obj = 'o',
    Put = 'p',
    BinPut = 'q',
    LongBinPut = 'r',
    SetItem = 's',
    Tuple = 't',
    EmptyTuple = ')',
    SetItems = 'u',
    BinFloat = 'G',
    BinBytes = 'B',
    ShortBinBytes = 'C',
    Proto = 0x80,
    NewObj,
    Ext1,
    Ext2,
    Ext4,
    Tuple1,
    Tuple2,
    Tuple3,
    NewTrue,
    NewFalse,
    Long1,
    Long4,
    ShortBinUnicode,
    BinUnicode8,
    BinBytes8,
    EmptySet,
    AddItems,
    FrozenSet,
    NewObjEx,
    StackGlobal,
    Memoize,
    Frame,
    ByteArray8,
    NextBuffer,
    ReadOnlyBuffer,
};

/// A pickle as data. Nothing is imported and nothing is called. What Python would do is only written down:
/// object("module:Class", tuple(arguments), state) and call("module:function", tuple(arguments)).
struct Pickle
{
    struct Frame
    {
        qsizetype begin; ///< of its content; the eight bytes before are its size
        qsizetype size;
    };

    /// Begin and end of a part that stands in several places. All other parts without a place have 0.
    static constexpr quint32 sharedPlace = 1;

    Datum datum;      ///< a scalar has a place only if one opcode makes it and nothing else refers to it
    int protocol = 0; ///< 0 also for 1, which does not name itself
    std::vector<Frame> frames;
    /// The datum says all. False if a list is in two places, for example: writing the datum would make two
    /// lists.
    bool isWhole = true;
};

[[nodiscard]] Pickle readPickle(Coding &coding);

/// Negates a little-endian two's complement of any size.
void negateInteger(QByteArray &bytes);

} // namespace etcdscope
