// SPDX-License-Identifier: MIT
#include "raftcore/storage/manifest.h"

#include "raftcore/files/input.h"
#include "raftcore/storage/durablefiles.h"
#include "raftcore/storage/messages.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

#include <cerrno>

namespace raft::storage {
namespace {

constexpr int formatVersion = 1;
const QLatin1String kind("raftarium cluster");

QJsonArray namesOf(const std::vector<NodeId>& nodes)
{
    QJsonArray names;
    for (const NodeId& node : nodes)
        names.append(QString::fromStdString(node.toString()));
    return names;
}

} // namespace

QString manifestPath(const QString& directory)
{
    return directory + QStringLiteral("/cluster.json");
}

Result<Manifest> readManifest(const QString& directory)
{
    const QString path = manifestPath(directory);
    const auto damaged = [&path](const QString& what) { return message::damagedManifest(path, what); };
    if (!QFileInfo::exists(path))
        return message::notACluster(directory);
    const auto text = files::readText(path.toStdString(), files::limit::manifestBytes);
    if (!text)
        return text.error();
    const auto json = files::cleanJson(*text);
    if (!json)
        return damaged(QString::fromStdString(json.error().message));
    QJsonParseError error;
    const QJsonObject object = QJsonDocument::fromJson(QByteArray::fromStdString(*json), &error).object();
    if (error.error != QJsonParseError::NoError)
        return damaged(QCoreApplication::translate("raft::storage", "invalid JSON at byte %1").arg(error.offset));
    if (object.value(QLatin1String("kind")).toString() != kind)
        return damaged(QCoreApplication::translate("raft::storage", "it was not written by this program"));
    const int format = object.value(QLatin1String("format")).toInt();
    if (format > formatVersion)
        return message::newerFormat(path, format, formatVersion);
    Manifest manifest;
    manifest.clusterId = object.value(QLatin1String("cluster")).toString().toStdString();
    if (format != formatVersion || manifest.clusterId.empty())
        return damaged(
            QCoreApplication::translate("raft::storage", "it has no format number or no cluster id"));
    QSet<QString> seen;
    const QJsonArray nodes = object.value(QLatin1String("nodes")).toArray();
    for (const QJsonValue& value : nodes) {
        const auto node = NodeId::parse(value.toString().toStdString());
        if (!node || seen.contains(value.toString()))
            return damaged(QCoreApplication::translate("raft::storage", "“%1” cannot be the name of a node")
                               .arg(value.toString().left(40)));
        seen.insert(value.toString());
        manifest.nodes.push_back(*node);
    }
    if (manifest.nodes.empty())
        return damaged(QCoreApplication::translate("raft::storage", "it names no nodes"));
    if (!object.value(QLatin1String("settings")).isObject())
        return damaged(QCoreApplication::translate("raft::storage", "its settings are missing"));
    manifest.settings = object.value(QLatin1String("settings")).toObject();
    for (const QJsonValue& value : object.value(QLatin1String("disks")).toArray()) {
        if (const auto node = NodeId::parse(value.toString().toStdString()))
            manifest.disks.push_back(*node);
    }
    // Older ones do not say it: there all nodes got their disks together.
    if (!object.contains(QLatin1String("disks")) && !QDir(directory).entryList({QStringLiteral("*.db")}, QDir::Files).isEmpty())
        manifest.disks = manifest.nodes;
    return manifest;
}

Result<Ok> writeManifest(const QString& directory, const Manifest& manifest)
{
    const QString path = manifestPath(directory);
    const QJsonObject object{{QStringLiteral("kind"), kind},
                             {QStringLiteral("format"), formatVersion},
                             {QStringLiteral("program"), QStringLiteral("Raftarium " RAFTARIUM_VERSION)},
                             {QStringLiteral("cluster"), QString::fromStdString(manifest.clusterId)},
                             {QStringLiteral("nodes"), namesOf(manifest.nodes)},
                             {QStringLiteral("disks"), namesOf(manifest.disks)},
                             {QStringLiteral("settings"), manifest.settings}};
    // QSaveFile would give up at once if a virus scanner had the old or the new file open.
    const QFileInfo old(path);
    if (old.exists() && !old.isWritable())
        return message::cannotWrite(path, message::systemReason(EACCES));
    const QString target = old.exists() ? old.canonicalFilePath() : path;
    const QByteArray bytes = QJsonDocument(object).toJson();
    QFile file(temporaryNameFor(target));
    if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered))
        return message::cannotWrite(path, message::systemReason(file));
    if (old.exists())
        file.setPermissions(old.permissions());
    auto written = file.write(bytes) == bytes.size() ? Result<Ok>(Ok{}) : message::cannotWrite(path, message::systemReason(file));
    file.close();
    if (written)
        written = moveDurably(file.fileName(), target);
    if (!written)
        file.remove();
    return written;
}

} // namespace raft::storage
