/**
 * Tells a teacher how to set up the activity for a course's SCORM package, in the window and on the command line. Pure.
 *
 * @source Moodle 4.4, mod/scorm/mod_form.php and mod/scorm/lang/en/scorm.php
 */

type PlatformSetting = readonly [section: string, label: string, value: string, reason: string];

/** With Moodle's English labels, in the order of its form. */
export const platformSettings: readonly PlatformSetting[] = [
	["Appearance", "Display package", "New window", "The default frame is small."],
	["Appearance", "Height", "100", "That is 100%. The default hides the buttons."],
	["Appearance", "Disable preview mode", "Yes", "Students need only one way to start."],
	["Appearance", "Display course structure in player", "Disabled", "The list has only one entry."],
	["Appearance", "Display attempt status", "No", "Otherwise, students read that no attempt is left."],
	["Grade", "Maximum grade", "0", "Otherwise, students can get 0 of 100."],
	["Attempts management", "Number of attempts", "1 attempt", "A new attempt begins empty."],
	["Attempts management", "Force new attempt", "No", "Otherwise, Moodle begins one without asking."],
	["Attempts management", "Lock after final attempt", "No", "Otherwise, students get only one visit."],
];

export const platformAdvice = {
	upload: "In Moodle, add a “SCORM package” activity, upload the ZIP file, and use these settings.",
	notes: [
		"For a new edition, replace the package in the same activity. A new activity begins empty.",
		"Also save the course file, to make editions on another computer. Another course's package deletes the work in the activity.",
		"The package reports no score, and students still hand in files. Add an “Assignment” activity where they can upload them.",
	],
} as const;
