// Package voicecommand understands a small set of spoken commands: sound in, a command
// and how sure it is out. It works without a line and keeps nothing.
//
// A recording is cut to what was spoken (speech), turned into pictures of sound
// (spectrum), into twelve vectors a second (net) and into one vector for the
// whole utterance (head), which is compared with those of known phrases. It
// knows no page and no microphone. DESIGN.md says how well it hears.
package voicecommand
