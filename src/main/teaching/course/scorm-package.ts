/**
 * Wraps a course's page as a SCORM 2004 package: a ZIP file with a manifest, one item and one SCO, without sequencing.
 *
 * @source ADL, SCORM 2004 3rd Edition, Content Aggregation Model, section 3.4
 */
import type { Element } from "@xmldom/xmldom";
import { strToU8, zipSync } from "fflate";
import type { Course } from "../../../teaching/course/course.ts";
import { serialiseDocument, XmlTree } from "../../files/xml.ts";

const packagingNamespace = "http://www.imsglobal.org/xsd/imscp_v1p1";
const adlNamespace = "http://www.adlnet.org/xsd/adlcp_v1p3";
/** The first edition that guarantees 64,000 characters of suspend data. Moodle takes unknown spellings for SCORM 1.2. */
const schemaVersion = "2004 3rd Edition";
/** The earliest ZIP timestamp. Fixed, so that the output is reproducible. */
const zipTimestamp = "1980-01-01T00:00:00";

type CourseHeader = Pick<Course, "id" | "title" | "firstTitle">;

/**
 * These names are a released format: Moodle deletes every student's data when a new edition has another item
 * identifier. The prefix is needed because an `xs:ID` cannot begin with a digit.
 */
function packageNames({ id }: CourseHeader) {
	const manifest = `quorate-course-${id}`;
	return {
		manifest,
		organization: `${manifest}-organization`,
		item: `${manifest}-item`,
		resource: `${manifest}-resource`,
		page: `${manifest}.html`,
	} as const;
}

/** Has no `schemaLocation`, because a package must contain every schema file that its manifest names. */
function buildManifest(course: CourseHeader): Element {
	const names = packageNames(course);
	const tree = new XmlTree(packagingNamespace);
	// ILIAS refuses an update whose manifest differs from the one that it has.
	const title = (): Element => tree.element("title", {}, [course.firstTitle ?? course.title]);
	const resource = { identifier: names.resource, type: "webcontent", "adlcp:scormType": "sco", href: names.page };
	return tree.element("manifest", { identifier: names.manifest, "xmlns:adlcp": adlNamespace }, [
		tree.element("metadata", {}, [
			tree.element("schema", {}, ["ADL SCORM"]),
			tree.element("schemaversion", {}, [schemaVersion]),
		]),
		tree.element("organizations", { default: names.organization }, [
			tree.element("organization", { identifier: names.organization }, [
				title(),
				tree.element("item", { identifier: names.item, identifierref: names.resource }, [title()]),
			]),
		]),
		tree.element("resources", {}, [tree.element("resource", resource, [tree.element("file", { href: names.page })])]),
	]);
}

export function scormPackage(course: CourseHeader, page: Uint8Array): Uint8Array {
	// The page comes first, because `recogniseFile` knows a package by the name of its first entry.
	const files = {
		[packageNames(course).page]: page,
		"imsmanifest.xml": strToU8(serialiseDocument(buildManifest(course))),
	};
	return zipSync(files, { mtime: zipTimestamp });
}
