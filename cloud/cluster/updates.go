package cluster

import (
	"context"
	"encoding/base64"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/fleet"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/release"
	"xiangyi/replication/blobs"
)

// publishTimeout lets the largest package arrive at 64 kbit/s.
const publishTimeout = 2 * time.Hour

// packages takes the packages that operators publish.
func (n *Node) packages() web.Files {
	return web.Files{Most: blobs.MaxPackageLength, Timeout: publishTimeout, Keep: n.checkPackage, Store: n.storePackage,
		Long: protocol.Refuse("file-too-large", "升级包太大，请用 -trimpath -ldflags '-s -w' 编译后重新打包").OnField("package")}
}

// checkPackage refuses a package that is not whole, and gives the form's values that name it.
func (n *Node) checkPackage(_ context.Context, field string, raw []byte) (map[string]string, error) {
	_, _, err := release.Program(raw)
	if err != nil {
		n.Log.Warn("a package was refused", "err", err)
		return nil, protocol.Refuse("not-a-package", "这个文件不是完好的升级包，请用 xyctl update pack 重新打包").OnField(field)
	}
	_, head, err := release.ParseHead(raw)
	if err != nil {
		return nil, err
	}
	ref, err := blobs.Named{}.RefOf(blobs.PackageType, raw)
	if err != nil {
		return nil, err
	}
	values := web.BlobValues(field, ref, blobs.PackageType, len(raw))
	values["head"] = base64.StdEncoding.EncodeToString(raw[:head])
	return values, nil
}

// storePackage puts a package on a majority of the nodes, before any record names it.
func (n *Node) storePackage(ctx context.Context, field string, raw []byte) error {
	ref, err := n.blobs.Put(blobs.PackageType, raw)
	if errors.Is(err, protocol.ErrSpace) {
		return protocol.Refuse("no-space", "县中心的存储空间不够，请先清理磁盘再发布").OnField(field)
	}
	if err != nil {
		return err
	}
	if !blobs.SaysHeld((&blobs.Keeper{Store: n.blobs, Peers: n.peers()}).Answer(ctx, blobs.AskHeld(ref))) {
		return protocol.Refuse("not-held", "县中心的多数节点尚未存好升级包，请稍后再发布一次").OnField(field)
	}
	return nil
}

// updateSignerDigest counts an unreadable signer as lacking: registering it again is the remedy for both.
func (n *Node) updateSignerDigest(ctx context.Context) (digest string, lacks bool) {
	_ = n.ledger.View(ctx, func(r protocol.Reader) error { // the status reports a ledger that cannot be read
		signer, err := fleet.ReadSigner(r)
		lacks = err != nil || len(signer) == 0
		if !lacks {
			digest = signer[0].Digest().String()
		}
		return nil
	})
	return digest, lacks
}
