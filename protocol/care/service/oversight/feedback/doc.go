// Package feedback asks people how a visit was (满意度评价): three questions, one a page, each answered with a touch. It comes
// after each note of a visit, at the place where the note was written, without a line too.
//
// A comment may follow. What needs an answer is a complaint (package safety). The supervisor sees the comments and
// figures by place; the doctor sees none of it.
package feedback
