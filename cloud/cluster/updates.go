package cluster

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/fleet"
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

// describePackage refuses a package that is not whole, and gives the input that publishes it.
func (n *Node) describePackage(field string, raw []byte) (fleet.Published, error) {
	_, _, err := release.Program(raw)
	if err != nil {
		n.Log.Warn("a package was refused", "err", err)
		return fleet.Published{}, protocol.Refuse("not-a-package", "这个文件不是完好的升级包，请用 xyctl update pack 重新打包").OnField(field)
	}
	_, head, err := release.ParseHead(raw)
	if err != nil {
		return fleet.Published{}, err
	}
	ref, err := blobs.Named{}.RefOf(blobs.PackageType, raw)
	if err != nil {
		return fleet.Published{}, err
	}
	return fleet.Published{
		Package: care.Blob{Ref: ref, Type: blobs.PackageType, Size: int64(len(raw))},
		Head:    base64.StdEncoding.EncodeToString(raw[:head]),
	}, nil
}

// checkPackage is describePackage for the portal's form.
func (n *Node) checkPackage(_ context.Context, field string, raw []byte) (map[string]string, error) {
	in, err := n.describePackage(field, raw)
	if err != nil {
		return nil, err
	}
	values := web.BlobValues(field, in.Package.Ref, in.Package.Type, len(raw))
	values["head"] = in.Head
	return values, nil
}

func (n *Node) packageCatalog(w http.ResponseWriter, r *http.Request) {
	var catalog fleet.Catalog
	err := n.ledger.View(r.Context(), func(r protocol.Reader) (err error) {
		catalog, err = fleet.ReadCatalog(r)
		return err
	})
	if err != nil {
		http.Error(w, "read the published packages: "+err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(catalog) // the tool may have gone
}

func (n *Node) publishPackage(w http.ResponseWriter, r *http.Request) {
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, blobs.MaxPackageLength))
	if err != nil {
		http.Error(w, "read the package: "+err.Error(), http.StatusBadRequest)
		return
	}
	input, err := n.admitPackage(r.Context(), raw)
	if refusal, refused := protocol.AsRefusal(err); refused {
		http.Error(w, n.portal.Words.Text(screen.English, refusal.Words, refusal.Args...), http.StatusConflict)
		return
	}
	if err != nil {
		http.Error(w, "store the package: "+err.Error(), http.StatusInternalServerError)
		return
	}
	n.doFromConsole(w, r, fleet.Publish, input)
}

// admitPackage checks and stores a package, and gives the input of fleet.Publish.
func (n *Node) admitPackage(ctx context.Context, raw []byte) ([]byte, error) {
	in, err := n.describePackage("package", raw)
	if err != nil {
		return nil, err
	}
	if err := n.storePackage(ctx, "package", raw); err != nil {
		return nil, err
	}
	return protocol.Encode(&in)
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
