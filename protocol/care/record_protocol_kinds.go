package care

import (
	"slices"

	"xiangyi/protocol"
)

// The kinds that a store itself interprets.
var (
	FollowKind    = declareBase[Follow](protocol.KindFollow, MergeFollows)
	HeadKind      = declareBase[protocol.PublishedHead](protocol.KindHead, nil)
	LevelKind     = declareBase[protocol.LedgerLevel](protocol.KindLevel, nil)
	DestroyedKind = declareBase[protocol.Destroyed](protocol.KindDestroyed, nil)

	specKind  = declareBase[protocol.KindSpec](protocol.KindKind, nil)
	endedKind = declareBase[protocol.Ended](protocol.KindEnded, nil)
)

// declareBase gives one of protocol.BaseKinds its type.
func declareBase[T any](name protocol.Kind, rule func(a, b protocol.Value) (protocol.Value, bool)) Collection[T] {
	specs := protocol.BaseKinds()
	spec := specs[slices.IndexFunc(specs, func(s protocol.KindSpec) bool { return s.Kind == name })]
	return Declare[T](name, spec.Class, spec.Retention, Kind{KindSpec: spec, Edits: EditedWhole, Merge: rule})
}

func protocolKinds() []Kind {
	return []Kind{
		specKind.Kind(), FollowKind.Kind(), endedKind.Kind(), HeadKind.Kind(), LevelKind.Kind(), DestroyedKind.Kind(),
	}
}
