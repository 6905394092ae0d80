// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/schema.h"

#include "core/text/textinput.h"

#include <QByteArrayView>
#include <QDateTime>
#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QIODevice>
#include <QMutex>
#include <QMutexLocker>
#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include <flatbuffers/idl.h>
#include <google/protobuf/compiler/importer.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

#ifdef Q_OS_WIN
#include <google/protobuf/any.pb.h>
#include <google/protobuf/api.pb.h>
#include <google/protobuf/duration.pb.h>
#include <google/protobuf/empty.pb.h>
#include <google/protobuf/field_mask.pb.h>
#include <google/protobuf/source_context.pb.h>
#include <google/protobuf/struct.pb.h>
#include <google/protobuf/timestamp.pb.h>
#include <google/protobuf/type.pb.h>
#include <google/protobuf/wrappers.pb.h>
#endif

namespace etcdscope {

namespace {

namespace pb = google::protobuf;

struct ImportErrors final : pb::compiler::MultiFileErrorCollector
{
#if GOOGLE_PROTOBUF_VERSION >= 4022000
    void RecordError(absl::string_view file, int line, int, absl::string_view message) override
    {
        add(std::string(file), line, std::string(message));
    }
#else
    void AddError(const std::string &file, int line, int, const std::string &message) override
    {
        add(file, line, message);
    }
#endif

    void add(const std::string &file, int line, const std::string &message)
    {
        if (first.empty())
            first = file + (line < 0 ? std::string() : ':' + std::to_string(line + 1)) + ": " + message;
    }

    std::string first;
};

constexpr qint64 largestSchema = 32 * 1024 * 1024;

/// Names in a schema are ASCII, so another character set matters only to comments, and those bytes pass.
QByteArray schemaText(const QByteArray &bytes)
{
    const WholeText text = wholeTextOf(bytes, {.limit = largestSchema});
    return text.fault ? bytes : text.utf8;
}

/// Gives protobuf's parser each file through schemaText(), also those that are imported.
class SchemaFolders final : public pb::compiler::SourceTree
{
public:
    explicit SchemaFolders(QDir folder)
    {
        do
            m_folders += folder.path();
        while (!folder.isRoot() && folder.cdUp());
        for (const QString &path : std::as_const(m_folders))
            m_disk.MapPath("", path.toStdString());
    }

#if GOOGLE_PROTOBUF_VERSION >= 4022000
    pb::io::ZeroCopyInputStream *Open(absl::string_view name) override
#else
    pb::io::ZeroCopyInputStream *Open(const std::string &name) override
#endif
    {
        const std::optional<QByteArray> bytes = read(std::string(name));
        if (!bytes)
            return nullptr;
        m_texts.append(schemaText(*bytes));
        static const QRegularExpression edition(QStringLiteral(R"((?m)^\s*edition\s*=\s*["'])"));
        if (edition.match(QString::fromLatin1(m_texts.last())).hasMatch())
            fileWithEdition = std::string(name);
        return new pb::io::ArrayInputStream(m_texts.last().constData(), int(m_texts.last().size()));
    }
    std::string GetLastErrorMessage() override
    {
        return m_disk.GetLastErrorMessage();
    }

    std::string fileWithEdition; ///< empty if no opened file declares an edition

private:
    std::optional<QByteArray> read(const std::string &name)
    {
#ifdef Q_OS_WIN
        // protobuf cannot open a file on a share. It still says what is wrong with a name.
        const QString path = QString::fromStdString(name);
        const bool staysInside = QDir::cleanPath(path) == path && !path.startsWith(u'/') &&
                                 !path.startsWith(u"..") && !path.contains(u':');
        for (const QString &folder : std::as_const(m_folders)) {
            if (QFile file(QDir(folder).filePath(path));
                staysInside && QFileInfo(file).isFile() && file.open(QIODevice::ReadOnly))
                return file.read(std::min(file.size(), largestSchema + 1));
        }
#endif
        const std::unique_ptr<pb::io::ZeroCopyInputStream> file(m_disk.Open(name));
        if (!file)
            return std::nullopt;
        QByteArray bytes;
        const void *piece = nullptr;
        for (int size = 0; bytes.size() <= largestSchema && file->Next(&piece, &size);)
            bytes.append(static_cast<const char *>(piece), size);
        return bytes;
    }

    QStringList m_folders; // the nearest first
    pb::compiler::DiskSourceTree m_disk;
    QList<QByteArray> m_texts; // the streams only point to them
};

const MessageType *addMessage(Schema &schema, const pb::Descriptor &descriptor)
{
    const auto [place, isNew] = schema.messages.try_emplace(std::string(descriptor.full_name()));
    MessageType &message = place->second;
    if (!isNew)
        return &message;
    message.name = place->first;
    if (!descriptor.options().map_entry())
        schema.names += QString::fromStdString(message.name);
    for (int i = 0; i < descriptor.field_count(); ++i) {
        const pb::FieldDescriptor &source = *descriptor.field(i);
        MessageField field{.name = std::string(source.name()),
                           .type = MessageField::Type(source.type()),
                           .message =
                               source.message_type() ? addMessage(schema, *source.message_type()) : nullptr,
                           .oneOf = source.containing_oneof() ? source.containing_oneof()->index() : -1,
                           .isRepeated = source.is_repeated(),
                           .isPacked = source.is_packed(),
                           .hasPresence = source.has_presence(),
                           .isMap = source.is_map()};
        for (int n = 0; source.enum_type() && n < source.enum_type()->value_count(); ++n)
            field.enumerators.push_back(
                {std::string(source.enum_type()->value(n)->name()), source.enum_type()->value(n)->number()});
        message.fields.emplace(source.number(), std::move(field));
    }
    for (int i = 0; i < descriptor.nested_type_count(); ++i)
        addMessage(schema, *descriptor.nested_type(i));
    return &message;
}

/// Has the types that come with protobuf, such as google/protobuf/timestamp.proto.
const pb::DescriptorPool &wellKnownTypes()
{
#ifdef Q_OS_WIN
    // The library is linked statically there, and the linker leaves out each file that nothing refers to.
    for (const auto descriptor :
         {pb::Any::descriptor, pb::Api::descriptor, pb::Duration::descriptor, pb::Empty::descriptor,
          pb::FieldMask::descriptor, pb::SourceContext::descriptor, pb::Struct::descriptor,
          pb::Timestamp::descriptor, pb::Type::descriptor, pb::BoolValue::descriptor})
        descriptor();
#endif
    return *pb::DescriptorPool::generated_pool();
}

void readProtobufSchema(Schema &schema, const QFileInfo &file, const QByteArray &bytes)
{
    std::vector<std::string> names;
    pb::SimpleDescriptorDatabase compiled;
    if (file.suffix().toLower() == QLatin1String("proto")) {
        names.push_back(file.fileName().toStdString());
    } else if (pb::FileDescriptorSet set; set.ParseFromArray(bytes.constData(), int(bytes.size()))) {
        for (const pb::FileDescriptorProto &one : set.file()) {
            compiled.Add(one);
            names.insert(names.begin(), one.name());
        }
    }
    SchemaFolders folders(file.absoluteDir());
    ImportErrors errors;
    pb::DescriptorPoolDatabase wellKnown(wellKnownTypes());
    pb::compiler::SourceTreeDescriptorDatabase sources(&folders, &wellKnown);
    sources.RecordErrorsTo(&errors);
    pb::MergedDescriptorDatabase all(&compiled, &sources);
    const pb::DescriptorPool pool(&all, sources.GetValidationErrorCollector());
    for (const std::string &name : names) {
        const pb::FileDescriptor *const read = pool.FindFileByName(name);
        for (int i = 0; read && i < read->message_type_count(); ++i)
            addMessage(schema, *read->message_type(i));
    }
    schema.error = QString::fromStdString(errors.first);
    // An older library only says that it has expected another statement.
    constexpr bool readsEditions = GOOGLE_PROTOBUF_VERSION >= 5027000;
    if (!readsEditions && !schema.error.isEmpty() && !folders.fileWithEdition.empty())
        schema.error =
            QStringLiteral("%1: protobuf editions are not supported by this build. Use a copy of the "
                           "schema with syntax = \"proto2\" or \"proto3\"")
                .arg(QString::fromStdString(folders.fileWithEdition));
}

void readFlatBuffersSchema(Schema &schema, const QFileInfo &file, QByteArray bytes)
{
    if (file.suffix().toLower() == QLatin1String("fbs")) {
        flatbuffers::Parser parser;
        const QByteArray folder = QFile::encodeName(file.absolutePath());
        const char *folders[] = {folder.constData(), nullptr};
        if (!parser.Parse(schemaText(bytes).constData(), folders,
                          QFile::encodeName(file.absoluteFilePath()).constData())) {
            schema.error = QString::fromStdString(parser.error_);
            return;
        }
        parser.Serialize();
        bytes = QByteArrayView(parser.builder_.GetBufferPointer(), parser.builder_.GetSize()).toByteArray();
    }
    flatbuffers::Verifier verifier(reinterpret_cast<const uchar *>(bytes.constData()), bytes.size());
    if (!reflection::VerifySchemaBuffer(verifier))
        return;
    schema.reflection = bytes;
    const reflection::Schema &read = *reflection::GetSchema(bytes.constData());
    for (const reflection::Object *const object : *read.objects()) {
        if (!object->is_struct())
            schema.names.insert(object == read.root_table() ? 0 : schema.names.size(),
                                QString::fromUtf8(object->name()->c_str()));
    }
}

std::shared_ptr<const Schema> readSchema(const QByteArray &format, const QFileInfo &place)
{
    const auto schema = std::make_shared<Schema>();
    QFile file(place.filePath());
    if (!place.isFile() || !file.open(QIODevice::ReadOnly))
        schema->error = QStringLiteral("%1 cannot be read").arg(QDir::toNativeSeparators(place.filePath()));
    else if (place.size() > largestSchema)
        schema->error = QStringLiteral("%1 has %2 bytes; the limit is 32 MiB")
                            .arg(place.fileName(), QString::number(place.size()));
    else if (format == "protobuf")
        readProtobufSchema(*schema, place, file.read(largestSchema));
    else
        readFlatBuffersSchema(*schema, place, file.read(largestSchema));
    if (schema->error.isEmpty() && schema->names.isEmpty())
        schema->error = QStringLiteral("%1 defines no message or table").arg(place.fileName());
    return schema;
}

} // namespace

std::shared_ptr<const Schema> schemaOf(const Encoding &encoding)
{
    struct Kept
    {
        std::shared_ptr<const Schema> schema;
        QDateTime changed;
        QDeadlineTimer trusted; // a table asks once for each row
    };
    static QMutex mutex;
    static std::map<std::pair<QByteArray, QString>, Kept> all;
    const QMutexLocker lock(&mutex);
    Kept &kept = all[{encoding.format, encoding.schemaFile}];
    if (kept.trusted.hasExpired()) {
        const QFileInfo file(encoding.schemaFile);
        if (!kept.schema || !kept.schema->error.isEmpty() || file.lastModified() != kept.changed)
            kept.schema = readSchema(encoding.format, file);
        kept.changed = file.lastModified();
        kept.trusted.setRemainingTime(1'000);
    }
    return kept.schema;
}

std::shared_ptr<const Schema> schemaFor(Coding &coding)
{
    const auto schema = schemaOf(coding.encoding);
    if (!schema->error.isEmpty())
        coding.fail(DecodingProblem::NoSchema, 0, schema->error);
    else if (!schema->names.contains(coding.encoding.message))
        coding.fail(DecodingProblem::NoSchema, 0,
                    QStringLiteral("%1 is not defined").arg(coding.encoding.message));
    return coding.ok() ? schema : nullptr;
}

} // namespace etcdscope
