// SPDX-License-Identifier: MIT
#include "raftcore/scenario/runner.h"

#include "raftcore/files/terminaltext.h"
#include "raftcore/trace/jsontext.h"

#include <QXmlStreamWriter>

#include <rapidjson/prettywriter.h>
#include <rapidjson/stringbuffer.h>

#include <algorithm>

namespace raft::scenario {

using namespace Qt::StringLiterals;

namespace {

using Writer = rapidjson::PrettyWriter<rapidjson::StringBuffer>;

void text(Writer& writer, const char* name, std::string_view value)
{
    writer.Key(name);
    writer.String(value.data(), static_cast<rapidjson::SizeType>(value.size()));
}

void number(Writer& writer, const char* name, std::uint64_t value)
{
    writer.Key(name);
    writer.Uint64(value);
}

void write(Writer& writer, const Moment& moment)
{
    writer.StartObject();
    number(writer, "n", moment.n);
    number(writer, "t", static_cast<std::uint64_t>(moment.at.count()));
    number(writer, "step", moment.step);
    text(writer, "caption", filled(moment.caption, moment.names));
    writer.EndObject();
}

void write(Writer& writer, const Failure& failure)
{
    writer.StartObject();
    number(writer, "line", failure.line);
    text(writer, "message", failure.message);
    writer.EndObject();
}

void write(Writer& writer, const trace::Violated& violated)
{
    writer.StartObject();
    text(writer, "property", trace::toString(violated.property));
    text(writer, "code", violated.why.code);
    number(writer, "index", violated.index.value());
    number(writer, "term", violated.term.value());
    writer.Key("assumption"); // as in a trace
    if (violated.assumption)
        writer.Uint64(*violated.assumption);
    else
        writer.Null();
    writer.EndObject();
}

template <class T>
void list(Writer& writer, const char* name, const std::vector<T>& items)
{
    writer.Key(name);
    writer.StartArray();
    for (const T& item : items)
        write(writer, item);
    writer.EndArray();
}

void write(Writer& writer, const Report& report)
{
    writer.StartObject();
    text(writer, "scenario", report.scenario);
    text(writer, "title", report.title);
    number(writer, "lesson", report.lesson);
    text(writer, "variant", report.variant);
    writer.Key("passed");
    writer.Bool(report.passed());
    number(writer, "endUs", static_cast<std::uint64_t>(report.end.count()));
    number(writer, "events", report.events);
    text(writer, "hash", trace::toHex16(report.hash));
    list(writer, "moments", report.moments);
    text(writer, "moral", report.moral);
    list(writer, "failures", report.failures);
    list(writer, "violations", report.violations);
    writer.EndObject();
}

QString printableText(std::string_view text)
{
    return QString::fromStdString(files::printable(text)).simplified();
}

} // namespace

std::string toJson(const std::vector<Report>& reports)
{
    rapidjson::StringBuffer buffer;
    Writer writer(buffer);
    writer.SetIndent(' ', 1);
    writer.StartArray();
    for (const Report& report : reports)
        write(writer, report);
    writer.EndArray();
    return std::string(buffer.GetString(), buffer.GetSize()) + "\n";
}

std::string toJUnit(const std::vector<Report>& reports)
{
    const auto failed = std::count_if(reports.begin(), reports.end(), [](const Report& report) { return !report.passed(); });
    QByteArray bytes;
    QXmlStreamWriter xml(&bytes);
    xml.setAutoFormatting(true);
    xml.setAutoFormattingIndent(1);
    xml.writeStartDocument();
    xml.writeStartElement(u"testsuite"_s);
    xml.writeAttribute(u"name"_s, u"raftarium scenarios"_s);
    xml.writeAttribute(u"tests"_s, QString::number(reports.size()));
    xml.writeAttribute(u"failures"_s, QString::number(failed));
    for (const Report& report : reports) {
        xml.writeStartElement(u"testcase"_s);
        xml.writeAttribute(u"classname"_s, printableText(report.title));
        xml.writeAttribute(u"name"_s, printableText(report.variant));
        xml.writeAttribute(u"time"_s, QString::number(std::chrono::duration<double>(report.end).count(), 'f', 6));
        for (const Failure& failure : report.failures) {
            const std::string place = failure.line == 0 ? std::string() : "line " + std::to_string(failure.line) + ": ";
            xml.writeEmptyElement(u"failure"_s);
            xml.writeAttribute(u"message"_s, printableText(place + failure.message));
        }
        xml.writeEndElement();
    }
    xml.writeEndDocument();
    return bytes.toStdString();
}

} // namespace raft::scenario
