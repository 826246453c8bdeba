// Package locked is a station whose safe is shut: after a power cut, when nobody has opened it yet. It cannot read a
// record, and says on its screens what the doctor has to do. Meanwhile it gives first aid, rings the bell, and takes
// what instruments say, sealed so that only the open station reads it.
package locked
