package station

import (
	"context"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/replication/blobs"
)

// serveDiagnostics answers the county's requests for a bundle. The courier uploads it.
func (s *Station) serveDiagnostics(ctx context.Context) error {
	for {
		err := s.watch(ctx, stations.KindDiagnostics, s.answerDiagnostics)
		if ctx.Err() == nil {
			s.Log.Warn("a request for diagnostics is answered later", "err", err)
		}
		if err := minute(ctx); err != nil {
			return err
		}
	}
}

func (s *Station) answerDiagnostics(ctx context.Context) error {
	var step stations.DiagnosticsStep
	var request stations.Diagnostics
	err := s.store.View(ctx, func(r protocol.Reader) (err error) {
		step.ID, request, err = stations.CurrentDiagnostics(r, s.Site)
		return err
	})
	if err != nil {
		return err
	}
	switch {
	case request.State == stations.Asked:
		s.packDiagnostics(ctx, &step)
	case request.State == stations.Packed && !s.hasBlob(request.Ref()):
		step.State = stations.BundleLost
	default:
		return nil
	}
	input, err := protocol.Encode(step)
	if err != nil {
		return err
	}
	_, err = s.engine.Do(ctx, care.Request{Actor: care.Machine("stations"), Name: stations.AnswerDiagnostics, Input: input})
	return err
}

func (s *Station) packDiagnostics(ctx context.Context, step *stations.DiagnosticsStep) {
	step.State = stations.NotCollected
	bundle, err := s.Diagnostics(ctx)
	if err != nil {
		s.Log.Error("the diagnostics cannot be collected", "err", err)
		return
	}
	if len(bundle) > stations.MaxBundle {
		step.State = stations.TooLarge
		return
	}
	ref, err := s.blobs.Put(stations.BundleType, bundle)
	if err != nil {
		s.Log.Error("the diagnostics cannot be stored", "err", err)
		return
	}
	step.State, step.Ref, step.Size = stations.Packed, ref.String(), int64(len(bundle))
}

func (s *Station) hasBlob(text string) bool {
	ref, err := blobs.ParseRef(text)
	return err == nil && s.blobs.Whole(ref)
}

// diagnosticsErrands is the bundle that waits for its upload, if there is one.
func (s *Station) diagnosticsErrands(r protocol.Reader) ([]blobs.Errand, error) {
	_, request, err := stations.CurrentDiagnostics(r, s.Site)
	if request.State != stations.Packed {
		return nil, err
	}
	return []blobs.Errand{{Ref: request.Ref(), Up: true}}, err
}
