// Package record is the service of outpatient records (门诊病历): what a doctor found at a visit, what they think it is and
// what to do. The parts are those that the rules of record keeping ask for, named as the shared document C0002 names them.
//
// A note is its doctor's: nobody else corrects it, and each correction leaves the words before it, with its reason. The
// person reads it at the kiosk, what to do first. A note is signed through the signature service.
package record
