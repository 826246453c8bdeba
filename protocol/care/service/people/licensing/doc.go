// Package licensing is the service of papers: what doctors and organisations must have to
// treat people, until when it holds, and who is told before it ends. A supervisor keeps them.
//
// It refuses nobody itself: care.MayPractise does, where clinics are planned and booked.
package licensing
