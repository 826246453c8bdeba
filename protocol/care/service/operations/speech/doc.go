// Package speech keeps the phrases that a station taught its screen: how people
// here say "I want to see a doctor", in their own voice and dialect. It keeps how
// a phrase sounds as sixty-four numbers, never a recording, and does not know how
// they are made or compared: the station's ear does that.
package speech
