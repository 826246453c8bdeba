package chart

import "xiangyi/protocol"

// KindVisitNote is the kind of a doctor's notes of visits. The record service writes them.
const KindVisitNote protocol.Kind = "visit-note"

// KindSkinTest is the kind of SkinTest. The prescription service owns it, and the record service counts a positive
// one among the patient's allergies.
const KindSkinTest protocol.Kind = "skin-test"

// KindPrescription is the kind of prescriptions, whose protection follows their note's.
const KindPrescription protocol.Kind = "prescription"
