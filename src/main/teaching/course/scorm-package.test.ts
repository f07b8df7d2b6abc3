import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { DOMParser, type Document, onWarningStopParsing } from "@xmldom/xmldom";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { expect, onTestFinished, test } from "vitest";
import { TempFolder } from "../../../../test/support/temp-folder.ts";
import { recogniseFile } from "../../../shared/text/file-kind.ts";
import { courseLimits } from "../../../teaching/course/course.ts";
import { platformSettings } from "../../../teaching/course/platform-setup.ts";
import { scormPackage } from "./scorm-package.ts";

const id = "0123456789abcdef";
const page = strToU8("<!doctype html>");

const manifestText = (title: string): string =>
	strFromU8(unzipSync(scormPackage({ id, title }, page))["imsmanifest.xml"] ?? new Uint8Array());
const manifestOf = (title: string): Document =>
	new DOMParser({ onError: onWarningStopParsing }).parseFromString(manifestText(title), "text/xml");
const textsOf = (manifest: Document, tag: string) =>
	[...manifest.getElementsByTagName(tag)].map(({ textContent }) => textContent);

// Changing one of these makes a platform delete the work of every student at the next edition.
test.each(["Networks", "Another title"])("the released identifiers depend only on the course's id (%s)", (title) => {
	const attributes = [...manifestOf(title).getElementsByTagName("*")].flatMap(({ tagName, attributes }) =>
		[...attributes]
			.filter(({ name }) => !name.startsWith("xmlns"))
			.map(({ name, value }) => `${tagName} ${name}=${value}`),
	);
	expect(attributes).toEqual([
		"manifest identifier=quorate-course-0123456789abcdef",
		"organizations default=quorate-course-0123456789abcdef-organization",
		"organization identifier=quorate-course-0123456789abcdef-organization",
		"item identifier=quorate-course-0123456789abcdef-item",
		"item identifierref=quorate-course-0123456789abcdef-resource",
		"resource identifier=quorate-course-0123456789abcdef-resource",
		"resource type=webcontent",
		"resource adlcp:scormType=sco",
		"resource href=quorate-course-0123456789abcdef.html",
		"file href=quorate-course-0123456789abcdef.html",
	]);
});

test("the package has only the unchanged page and a manifest of SCORM 2004", () => {
	expect(unzipSync(scormPackage({ id, title: "Networks" }, page))).toEqual({
		"quorate-course-0123456789abcdef.html": page,
		"imsmanifest.xml": expect.any(Uint8Array),
	});
	expect(textsOf(manifestOf("Networks"), "schemaversion")).toEqual(["2004 3rd Edition"]);
});

test.each([
	['</title><item a="b"/> &amp; ]]> Zoë 🙂', '</title><item a="b"/> &amp; ]]> Zoë 🙂'],
	["a\u0000b\u001bc\ud800d\uffff", "a□b□c□d□"],
])("the title %j stays text that XML allows", (title, expected) => {
	expect(textsOf(manifestOf(title), "title")).toEqual([expected, expected]);
});

test("every course title fits the 200 characters that a platform must accept", () => {
	expect(courseLimits.titleChars).toBeLessThanOrEqual(200);
});

test("a package is recognised by its head, and another archive with a manifest is not", () => {
	expect(recogniseFile(scormPackage({ id, title: "Networks" }, page).subarray(0, 100))).toBe("scormPackage");
	expect(recogniseFile(zipSync({ "imsmanifest.xml": page }))).toBeNull();
});

test("the manual lists the settings that Quorate shows", () => {
	const manual = readFileSync(join(import.meta.dirname, "../../../../docs/teachers/learning-platform.md"), "utf8");
	const rows = platformSettings.map(
		([section, label, value, reason]) => `| ${section} | ${label} | ${value} | ${reason} |`,
	);
	expect(manual).toContain(`--- |\n${rows.join("\n")}\n\n`);
});

/** A folder that contains `imscp_v1p1.xsd`, `adlcp_v1p3.xsd` and `xml.xsd` of SCORM 2004 3rd Edition. */
const schemas = process.env.SCORM_SCHEMAS;
test.skipIf(schemas === undefined)("the manifest is valid (needs xmllint and SCORM_SCHEMAS)", () => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	// xmllint takes one schema, and the manifest uses two namespaces.
	const locate = (name: string): string => pathToFileURL(join(schemas ?? "", name)).href;
	writeFileSync(
		folder.file("both.xsd"),
		`<schema xmlns="http://www.w3.org/2001/XMLSchema">
			<import namespace="http://www.imsglobal.org/xsd/imscp_v1p1" schemaLocation="${locate("imscp_v1p1.xsd")}"/>
			<import namespace="http://www.adlnet.org/xsd/adlcp_v1p3" schemaLocation="${locate("adlcp_v1p3.xsd")}"/>
		</schema>`,
	);
	const validate = (input: string) =>
		spawnSync("xmllint", ["--nonet", "--noout", "--schema", folder.file("both.xsd"), "-"], { input, encoding: "utf8" });
	const manifest = manifestText("<Networks> & Zoë\u0000");
	expect(validate(manifest)).toMatchObject({ status: 0, stderr: "- validates\n" });
	expect(validate(manifest.replace('"sco"', '"other"')).stderr).toContain("scormType");
});
