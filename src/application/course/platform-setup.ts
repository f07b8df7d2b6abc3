/**
 * Tells a teacher how to set up the activity for a course's SCORM package, in the window and on the command line. Pure.
 *
 * @source Moodle 4.4, mod/scorm/mod_form.php and mod/scorm/lang/en/scorm.php
 */

interface PlatformSetting {
	readonly section: string;
	readonly label: string;
	readonly value: string;
	readonly reason: string;
}

/** With Moodle's English labels, in the order of its form. */
export const platformSettings: readonly PlatformSetting[] = [
	{
		section: "Appearance",
		label: "Display package",
		value: "New window",
		reason: "The default frame is small.",
	},
	{
		section: "Appearance",
		label: "Disable preview mode",
		value: "Yes",
		reason: "Students need only one way to start.",
	},
	{
		section: "Appearance",
		label: "Display course structure in player",
		value: "Disabled",
		reason: "The list has only one entry.",
	},
	{
		section: "Grade",
		label: "Maximum grade",
		value: "0",
		reason: "Otherwise, students can get 0 of 100.",
	},
	{
		section: "Attempts management",
		label: "Number of attempts",
		value: "1 attempt",
		reason: "A new attempt begins empty.",
	},
	{
		section: "Attempts management",
		label: "Force new attempt",
		value: "No",
		reason: "Otherwise, Moodle begins one without asking.",
	},
	{
		section: "Attempts management",
		label: "Lock after final attempt",
		value: "No",
		reason: "Otherwise, students get only one visit.",
	},
];

export const platformAdvice = {
	upload: "In Moodle, add a “SCORM package” activity, upload the ZIP file, and use these settings.",
	notes: [
		"For a new edition, replace the package in the same activity. A new activity begins empty.",
		"Keep the course file, and make each edition from it. Another course's package deletes the work in the activity.",
		"The package reports no score, and students still hand in files. Add an “Assignment” activity where they can upload them.",
	],
} as const;
