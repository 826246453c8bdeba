// Package screening decides how urgent a resident's complaint is, and asks the questions of the danger screen. Every
// service that takes a complaint calls Assess and then Screen, so that they agree. The rules are in protocol/triage,
// and the patient's facts come from package chart.
package screening
