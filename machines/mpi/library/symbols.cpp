// Exports every symbol that a program of Open MPI 4.1 may import, so that it loads even if it needs more than we have.
//
// Each function gets a weak definition that reports it as unsupported, and its PMPI_ name for profiling libraries. This
// file is compiled apart from the others, whose definitions take precedence.
#include "machines/mpi/library/abi.hpp"

// libmpi_cxx.so and mpi.h refer to these.
FAULTLINE_HANDLE(ompi_mpi_file_null, 1536)
FAULTLINE_HANDLE(ompi_errcodes_intern, 120)
FAULTLINE_HANDLE(ompi_errcode_intern_lastused, 4)
FAULTLINE_HANDLE(ompi_registered_datareps, 64)
FAULTLINE_HANDLE(MPI_F_STATUS_IGNORE, 8)
FAULTLINE_HANDLE(MPI_F_STATUSES_IGNORE, 8)

asm(R"(
  .pushsection .text
  .macro unsupported name
    .weak \name
    .type \name, @function
  \name:
    lea 1f(%rip), %rdi
    jmp faultline_unsupported_function@PLT
  1:
    .asciz "\name"
  .endm

  .macro functions names:vararg
    .irp name, \names
      unsupported MPI_\name
      .globl PMPI_\name
      .type PMPI_\name, @function
    PMPI_\name:
      jmp MPI_\name@PLT
    .endr
  .endm

  unsupported ompi_attr_create_keyval
  unsupported ompi_errhandler_create
  unsupported ompi_errhandler_invoke
  unsupported ompi_op_set_cxx_callback
  unsupported OMPI_C_MPI_NULL_COPY_FN
  unsupported OMPI_C_MPI_DUP_FN
  unsupported OMPI_C_MPI_NULL_DELETE_FN

  functions Abort Accumulate Add_error_class Add_error_code Add_error_string Address Allgather Allgatherv Alloc_mem
  functions Allreduce Alltoall Alltoallv Alltoallw Attr_delete Attr_get Attr_put Barrier Bcast Bsend Bsend_init
  functions Buffer_attach Buffer_detach Cancel Cart_coords Cart_create Cart_get Cart_map Cart_rank Cart_shift Cart_sub
  functions Cartdim_get Close_port Comm_accept Comm_c2f Comm_call_errhandler Comm_compare Comm_connect Comm_create
  functions Comm_create_errhandler Comm_create_group Comm_create_keyval Comm_delete_attr Comm_disconnect Comm_dup
  functions Comm_dup_with_info Comm_f2c Comm_free Comm_free_keyval Comm_get_attr Comm_get_errhandler Comm_get_info
  functions Comm_get_name Comm_get_parent Comm_group Comm_idup Comm_join Comm_rank Comm_remote_group Comm_remote_size
  functions Comm_set_attr Comm_set_errhandler Comm_set_info Comm_set_name Comm_size Comm_spawn Comm_spawn_multiple
  functions Comm_split Comm_split_type Comm_test_inter Compare_and_swap Dims_create Dist_graph_create
  functions Dist_graph_create_adjacent Dist_graph_neighbors Dist_graph_neighbors_count Errhandler_c2f
  functions Errhandler_create Errhandler_f2c Errhandler_free Errhandler_get Errhandler_set Error_class Error_string
  functions Exscan Fetch_and_op File_c2f File_call_errhandler File_close File_create_errhandler File_delete File_f2c
  functions File_get_amode File_get_atomicity File_get_byte_offset File_get_errhandler File_get_group File_get_info
  functions File_get_position File_get_position_shared File_get_size File_get_type_extent File_get_view File_iread
  functions File_iread_all File_iread_at File_iread_at_all File_iread_shared File_iwrite File_iwrite_all
  functions File_iwrite_at File_iwrite_at_all File_iwrite_shared File_open File_preallocate File_read File_read_all
  functions File_read_all_begin File_read_all_end File_read_at File_read_at_all File_read_at_all_begin
  functions File_read_at_all_end File_read_ordered File_read_ordered_begin File_read_ordered_end File_read_shared
  functions File_seek File_seek_shared File_set_atomicity File_set_errhandler File_set_info File_set_size
  functions File_set_view File_sync File_write File_write_all File_write_all_begin File_write_all_end File_write_at
  functions File_write_at_all File_write_at_all_begin File_write_at_all_end File_write_ordered
  functions File_write_ordered_begin File_write_ordered_end File_write_shared Finalize Finalized Free_mem Gather
  functions Gatherv Get Get_accumulate Get_address Get_count Get_elements Get_elements_x Get_library_version
  functions Get_processor_name Get_version Graph_create Graph_get Graph_map Graph_neighbors Graph_neighbors_count
  functions Graphdims_get Grequest_complete Grequest_start Group_c2f Group_compare Group_difference Group_excl
  functions Group_f2c Group_free Group_incl Group_intersection Group_range_excl Group_range_incl Group_rank Group_size
  functions Group_translate_ranks Group_union Iallgather Iallgatherv Iallreduce Ialltoall Ialltoallv Ialltoallw
  functions Ibarrier Ibcast Ibsend Iexscan Igather Igatherv Improbe Imrecv Ineighbor_allgather Ineighbor_allgatherv
  functions Ineighbor_alltoall Ineighbor_alltoallv Ineighbor_alltoallw Info_c2f Info_create Info_delete Info_dup
  functions Info_f2c Info_free Info_get Info_get_nkeys Info_get_nthkey Info_get_valuelen Info_set Init Init_thread
  functions Initialized Intercomm_create Intercomm_merge Iprobe Irecv Ireduce Ireduce_scatter Ireduce_scatter_block
  functions Irsend Is_thread_main Iscan Iscatter Iscatterv Isend Issend Keyval_create Keyval_free Lookup_name
  functions Message_c2f Message_f2c Mprobe Mrecv Neighbor_allgather Neighbor_allgatherv Neighbor_alltoall
  functions Neighbor_alltoallv Neighbor_alltoallw Op_c2f Op_commutative Op_create Op_f2c Op_free Open_port Pack
  functions Pack_external Pack_external_size Pack_size Pcontrol Probe Publish_name Put Query_thread Raccumulate Recv
  functions Recv_init Reduce Reduce_local Reduce_scatter Reduce_scatter_block Register_datarep Request_c2f Request_f2c
  functions Request_free Request_get_status Rget Rget_accumulate Rput Rsend Rsend_init Scan Scatter Scatterv Send
  functions Send_init Sendrecv Sendrecv_replace Ssend Ssend_init Start Startall Status_c2f Status_f2c
  functions Status_set_cancelled Status_set_elements Status_set_elements_x T_category_changed
  functions T_category_get_categories T_category_get_cvars T_category_get_index T_category_get_info T_category_get_num
  functions T_category_get_pvars T_cvar_get_index T_cvar_get_info T_cvar_get_num T_cvar_handle_alloc
  functions T_cvar_handle_free T_cvar_read T_cvar_write T_enum_get_info T_enum_get_item T_finalize T_init_thread
  functions T_pvar_get_index T_pvar_get_info T_pvar_get_num T_pvar_handle_alloc T_pvar_handle_free T_pvar_read
  functions T_pvar_readreset T_pvar_reset T_pvar_session_create T_pvar_session_free T_pvar_start T_pvar_stop
  functions T_pvar_write Test Test_cancelled Testall Testany Testsome Topo_test Type_c2f Type_commit Type_contiguous
  functions Type_create_darray Type_create_f90_complex Type_create_f90_integer Type_create_f90_real
  functions Type_create_hindexed Type_create_hindexed_block Type_create_hvector Type_create_indexed_block
  functions Type_create_keyval Type_create_resized Type_create_struct Type_create_subarray Type_delete_attr Type_dup
  functions Type_extent Type_f2c Type_free Type_free_keyval Type_get_attr Type_get_contents Type_get_envelope
  functions Type_get_extent Type_get_extent_x Type_get_name Type_get_true_extent Type_get_true_extent_x Type_hindexed
  functions Type_hvector Type_indexed Type_lb Type_match_size Type_set_attr Type_set_name Type_size Type_size_x
  functions Type_struct Type_ub Type_vector Unpack Unpack_external Unpublish_name Wait Waitall Waitany Waitsome
  functions Win_allocate Win_allocate_shared Win_attach Win_c2f Win_call_errhandler Win_complete Win_create
  functions Win_create_dynamic Win_create_errhandler Win_create_keyval Win_delete_attr Win_detach Win_f2c Win_fence
  functions Win_flush Win_flush_all Win_flush_local Win_flush_local_all Win_free Win_free_keyval Win_get_attr
  functions Win_get_errhandler Win_get_group Win_get_info Win_get_name Win_lock Win_lock_all Win_post Win_set_attr
  functions Win_set_errhandler Win_set_info Win_set_name Win_shared_query Win_start Win_sync Win_test Win_unlock
  functions Win_unlock_all Win_wait Wtick Wtime
  .popsection
)");
