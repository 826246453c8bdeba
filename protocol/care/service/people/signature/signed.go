package signature

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/screen"
)

// Exists reports whether a revision has a signature, for work lists. It does not verify it.
func Exists(r protocol.Reader, head *protocol.Head) (bool, error) {
	found, err := signatures(r, head.Ref)
	return slices.ContainsFunc(found, func(f care.Found[attestation.Signature]) bool { return f.Value.Revision == head.String() }), err
}

// needValid is workqueue.Signer.NeedValid.
func needValid(r protocol.Reader, ref protocol.Ref, revision string) error {
	found, err := signatures(r, ref)
	if len(found) == 0 {
		return err
	}
	by, err := ReadIssuer(r)
	if err != nil {
		return err
	}
	history, err := r.History(ref)
	if err != nil {
		return err
	}
	best := map[string]Verdict{}
	for _, f := range found {
		s := &f.Value
		if v, judged := best[s.As]; s.Revision != revision || judged && v.Kind != screen.Bad {
			continue
		}
		if best[s.As], err = judgeSignature(r, s, contentOf(history, revision), &by); err != nil {
			return err
		}
	}
	for _, v := range best {
		if v.Kind == screen.Bad {
			return protocol.Refuse("signature-invalid", "签名无效，不能审核通过或发药。请退回或另开处方").
				Offer("/signature/of/" + string(ref.Kind) + "/" + string(ref.ID))
		}
	}
	return nil
}
